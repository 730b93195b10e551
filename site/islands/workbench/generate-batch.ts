import type { Transfer } from "../../views/escrow/decide.ts";

/**
 * The kinds of generated batch. In `payments`, the hot account only receives, and the other accounts pay in proportion
 * to their balances, so the hot account is the bottleneck. In `random`, every account pays and receives equally often.
 */
export const trafficPatterns = ["payments", "random"] as const;

export type TrafficPattern = (typeof trafficPatterns)[number];

/** Returns the traffic pattern with this name, if there is one. */
export function parseTrafficPattern(name: string): TrafficPattern | undefined {
  return trafficPatterns.find((pattern) => pattern === name);
}

/** The parameters of a generated batch. The same parameters always produce the same text. */
export type BatchGeneratorParams = {
  readonly count: number;
  /** The average percentage of transfers that touch the hot (most contended) account. */
  readonly hotShare: number;
  readonly seed: number;
  readonly traffic: TrafficPattern;
};

/**
 * The maximum batch size. It is the number of transfers that fit into one write in the other ledger systems that the
 * solver is compared with. The field accepts no larger value.
 */
export const countMax = 8190;
export const seedMax = 0xffff_ffff;

const hotAccount = "D";
const coldAccounts = ["A", "B", "C"] as const;
const amountMax = 40;
const paymentAmountMax = 20;
/** Each account appears once for every 20 of its opening balance. */
const payers = [..."AAAAAAAAAABBBCC"];

/**
 * Returns a batch as JSON, with one transfer on each line. A larger `count` only appends lines. A larger `hotShare`
 * reroutes more transfers through the hot account and leaves the rest unchanged.
 */
export function generateBatch({ count, hotShare, seed, traffic }: BatchGeneratorParams): string {
  const drawTransfer = traffic === "payments" ? drawPayment : drawRandomTransfer;
  const transfers = Array.from({ length: count }, (_, index) => {
    const random: Random = (stream, limit) => hashNumbers(seed, index, stream) % limit;
    return { id: `t${index + 1}`, ...drawTransfer(random, hotShare) };
  });
  return formatBatch(transfers);
}

/** Returns a number below `limit`. Each `stream` is independent of the others. Share links depend on their numbers. */
type Random = (stream: number, limit: number) => number;

function drawPayment(random: Random, hotShare: number): Omit<Transfer, "id"> {
  const isHot = random(9, 100) < hotShare;
  const from = pick(payers, random(2, payers.length));
  const others = coldAccounts.filter((account) => account !== from);
  const to = isHot ? hotAccount : pick(others, random(3, others.length));
  return { from, to, amount: 1 + random(1, paymentAmountMax) };
}

function drawRandomTransfer(random: Random, hotShare: number): Omit<Transfer, "id"> {
  const isHot = random(0, 100) < hotShare;
  const index = random(2, coldAccounts.length);
  const first = pick(coldAccounts, index);
  const second = isHot ? hotAccount : pick(coldAccounts, index + 1 + random(3, 2));
  const amount = 1 + random(1, amountMax);
  return random(4, 2) === 0
    ? { from: first, to: second, amount }
    : { from: second, to: first, amount };
}

function pick(accounts: readonly string[], index: number): string {
  return accounts[index % accounts.length] ?? hotAccount;
}

/** Returns the text of a batch file. */
export function formatBatch(transfers: readonly Transfer[]): string {
  const lines = transfers.map(
    ({ id, from, to, amount }) =>
      `  { "id": "${id}", "operation": "transfer", "input": { "source": "${from}", "target": "${to}", "amount": "${amount}" } }`,
  );
  return lines.length === 0 ? "[]\n" : `[\n${lines.join(",\n")}\n]\n`;
}

/** Hashes numbers to 32 bits by applying MurmurHash3's finaliser (Austin Appleby) to each in turn. */
function hashNumbers(...numbers: readonly number[]): number {
  let hash = 0x9747_b28c;
  for (const number of numbers) {
    hash = Math.imul(hash ^ number, 0x9e37_79b1);
    hash = Math.imul(hash ^ (hash >>> 16), 0x85eb_ca6b);
    hash = Math.imul(hash ^ (hash >>> 13), 0xc2b2_ae35);
    hash ^= hash >>> 16;
  }
  return hash >>> 0;
}
