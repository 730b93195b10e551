import { append } from "../../ledger/journal/append.ts";
import { appendAll } from "../../ledger/journal/append-all.ts";
import { attempt } from "../../ledger/store/attempt.ts";
import type { FigurePlan, Found, Part, Sample } from "../harness/part.ts";
import { clockTime } from "../harness/timing.ts";
import { drafted, must, openings, stamps } from "./drafts.ts";
import { openPgledger } from "./peers.ts";
import { type BenchServer, onServer } from "./server.ts";

const clientCounts = [1, 8, 16] as const;
const batchSize = 100;
/** How long each way runs in a round. */
const turnSeconds = 1.5;

const common = { unit: "per second", better: "more" } as const;

/**
 * Measures our append beside pgledger's transfer, one function call and one durable commit each, and batches
 * beside single appends. The environment variable PGLEDGER names a checkout of pgledger.
 */
export const appendingPart: Part = {
  name: "appending",
  slow: true,
  figures: [
    ...clientCounts.map(
      (clients): FigurePlan => ({
        id: `ledger/append-transfer-${clients}`,
        title: titleOf(clients),
        ...common,
        reference: {
          en: "pgledger's transfer function, over 50 accounts",
          ja: "pgledger の振替関数の呼び出し 1 回（50 口座）",
        },
        target: { of: "ratio", limit: 1.3 },
      }),
    ),
    {
      id: "ledger/append-batch",
      title: {
        en: "appending journals in batches of 100, 1 client",
        ja: "仕訳 100 件ずつの追記（クライアント 1）",
      },
      ...common,
      reference: { en: "appending one journal at a time", ja: "一件ずつ" },
      target: { of: "ratio", limit: 8 },
    },
  ],
  measure: (rounds) => onServer((server) => measureAppending(server, rounds)),
};

function titleOf(clients: number): FigurePlan["title"] {
  return {
    en: `evenly: appending journals, ${clients} client${clients === 1 ? "" : "s"}`,
    ja: `仕訳の追記（クライアント ${clients}）`,
  };
}

/** One call, and how many journals or transfers it makes. */
type Lane = { readonly work: () => Promise<unknown>; readonly each: number };

async function measureAppending({ ledger, url }: BenchServer, rounds: number): Promise<Found> {
  // Commands and the library append inside a transaction, so BEGIN and COMMIT count.
  const single = {
    work: () => must(attempt(ledger, "append", (session) => append(session, drafted(), stamps))),
    each: 1,
  };
  const batch = {
    work: () =>
      must(
        attempt(ledger, "append", (session) =>
          appendAll(session, Array.from({ length: batchSize }, drafted), stamps),
        ),
      ),
    each: batchSize,
  };
  // Our balances exist before anything is measured, as pgledger's accounts do.
  await must(attempt(ledger, "append", (session) => appendAll(session, openings(), stamps)));
  const checkout = process.env["PGLEDGER"];
  const pgledger = checkout ? await openPgledger(checkout, url) : undefined;
  const transfer = pgledger && { work: pgledger.transfer, each: 1 };
  try {
    for (const lane of [transfer, single, batch]) if (lane !== undefined) await rateOf(lane, 8);
    await ledger.transaction("owner", (owner) => owner.script("analyze"));
    const figures: Record<string, Found["figures"][string]> = {};
    for (const clients of clientCounts) {
      figures[`ledger/append-transfer-${clients}`] =
        transfer === undefined
          ? { why: "no-pgledger", detail: null }
          : await compare(single, transfer, { clients, rounds });
    }
    figures["ledger/append-batch"] = await compare(batch, single, { clients: 1, rounds });
    return { figures };
  } finally {
    await pgledger?.close();
  }
}

/** Runs two lanes in turns, after one unmeasured round that opens their connections. */
async function compare(
  ours: Lane,
  reference: Lane,
  { clients, rounds }: { readonly clients: number; readonly rounds: number },
): Promise<readonly Sample[]> {
  const samples: Sample[] = [];
  for (let round = 0; round <= rounds; round += 1) {
    samples.push({
      reference: await rateOf(reference, clients),
      value: await rateOf(ours, clients),
    });
  }
  return samples.slice(1);
}

/** Returns journals or transfers a second. */
async function rateOf({ work, each }: Lane, clients: number): Promise<number> {
  let done = 0;
  const ms = await clockTime(async () => {
    const end = performance.now() + turnSeconds * 1000;
    const client = async () => {
      while (performance.now() < end) {
        await work();
        done += each;
      }
    };
    await Promise.all(Array.from({ length: clients }, client));
  });
  return (done / ms) * 1000;
}
