/** The parameters of a generated batch. The same parameters always produce the same text. */
export type BatchGeneratorParams = {
  readonly count: number;
  /** The average percentage of transfers that touch the hot (most contended) account. */
  readonly hotShare: number;
  readonly seed: number;
};

/**
 * The maximum batch size. It is the number of transfers that fit into one write in the other ledger systems that the
 * solver is compared with.
 */
export const countMax = 8190;
export const seedMax = 0xffff_ffff;

const hotAccount = "D";
const coldAccounts = ["A", "B", "C"] as const;
const amountMax = 40;

/**
 * Returns a batch as JSON, with one transfer on each line. A larger `count` only appends lines. A larger `hotShare`
 * reroutes more transfers through the hot account and leaves the rest unchanged.
 */
export function generateBatch({ count, hotShare, seed }: BatchGeneratorParams): string {
  const lines = Array.from({ length: count }, (_, index) => formatTransfer(index, hotShare, seed));
  return count === 0 ? "[]\n" : `[\n${lines.join(",\n")}\n]\n`;
}

function formatTransfer(index: number, hotShare: number, seed: number): string {
  const random = (stream: number, limit: number) => hashNumbers(seed, index, stream) % limit;
  const isHot = random(0, 100) < hotShare;
  const amount = 1 + random(1, amountMax);
  const first = random(2, coldAccounts.length);
  const second = isHot
    ? hotAccount
    : coldAccounts[(first + 1 + random(3, 2)) % coldAccounts.length];
  const accounts = [coldAccounts[first], second];
  const [source, target] = random(4, 2) === 0 ? accounts : accounts.toReversed();
  return `  { "id": "t${index + 1}", "operation": "transfer", "input": { "source": "${source}", "target": "${target}", "amount": "${amount}" } }`;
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
