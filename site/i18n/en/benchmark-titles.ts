import { formatCount } from "@receipts/formats/text/plural.ts";

const emptyNode = "an empty process, `node -e 0`";
const greedyLoop = "a greedy loop over typed arrays";
const countingLoop = "a specialized counting loop over typed arrays";
const spin = "SPIN's compiled verifier, without reduction";
const pgledger = "pgledger's transfer function, with the same lock contention";
const columnSum = "summing one column of the postings table";
const dvc = "`dvc repro` on the same steps";
const astro = "`astro build` alone";

/** The labels of the benchmarks, by id. Read them through `../benchmark-titles.ts`, which explains their imports. */
export const benchmarkTitles = {
  figures: {
    "language/programs": {
      title: "six Bosatsu programs (recursion, sorting, maps, strings), geometric mean",
      reference: "the same programs in TypeScript",
    },
    "language/cold-start": {
      title: "`yichus admit` on the sample batch, CPU time",
      reference: emptyNode,
    },
    "language/checkout-start": {
      title: "`yichus --help` in a checkout, called by name without npx, CPU time",
      reference: emptyNode,
    },
    "admission/batch-50": {
      title: "8,190 transfers over 50 accounts, replayed in one order",
      reference: greedyLoop,
    },
    "admission/batch-10000": {
      title: "8,190 transfers over 10,000 accounts, replayed in one order",
      reference: greedyLoop,
    },
    "admission/network-round-trip": {
      title: "a round trip to PostgreSQL across the simulated network",
      reference: "the same round trip on a Unix socket",
    },
    "admission/component-table": {
      title: "witness search over 20 operations, counting safe orders",
      reference: countingLoop,
    },
    "admission/million": {
      title: "a million transfers over 10,000 accounts, replayed in one order",
      reference: greedyLoop,
    },
    "admission/million-memory": {
      title: "peak memory for a million transfers",
      reference: "size of the batch file",
    },
    "admission/payouts": {
      title: "`yichus admit`: 80,000 sorted payouts from one account, CPU time",
      reference: "the same command with 20,000 payouts",
    },
    "admission/payouts-certificate": {
      title: "`yichus verify-certificate`: 80,000 sorted payouts from one account, CPU time",
      reference: "the same command with 20,000 payouts",
    },
    "interleaving/outbox-five": {
      title: "`yichus interleave`: an outbox with 5 writers and a relay",
      reference: spin,
    },
    "interleaving/outbox-six": {
      title: "`yichus interleave`: an outbox with 6 writers and a relay",
      reference: spin,
    },
    "interleaving/seven-different": {
      title: "`yichus interleave`: 7 distinct operations of 3 steps",
      reference: spin,
    },
    "interleaving/race-scan": {
      title: "`yichus race --scan`: ten distinct requests",
      reference: "a separate `yichus race` command for each request",
    },
    "interleaving/race-scan-twenty": {
      title: "`yichus race --scan`: twenty distinct requests",
      reference: "the same scan of ten requests",
    },
    "interleaving/race-doctors": {
      title: "`yichus race` on 1,680 interleavings, with the start of its server",
      reference: "PostgreSQL's `isolationtester`",
    },
    "ledger/append-transfer-1": {
      title: "evenly: appending journals, 1 client",
      reference: pgledger,
    },
    "ledger/append-transfer-8": {
      title: "evenly: appending journals, 8 clients",
      reference: pgledger,
    },
    "ledger/append-transfer-16": {
      title: "evenly: appending journals, 16 clients",
      reference: pgledger,
    },
    "ledger/relay": {
      title: "relaying events to a no-op consumer, in batches of 1,000",
      reference: "reading the same rows in batches of 1,000",
    },
    "ledger/audit-sums": {
      title: "the four main verification checks, 3 million postings",
      reference: columnSum,
    },
    "ledger/audit-whole": {
      title: "full verification, including the structural checks, 3 million postings",
      reference: columnSum,
    },
    "ledger/audit-rebuild": {
      title: "rebuilding all balances, with no drift, 3 million postings",
      reference: columnSum,
    },
    "ledger/memory-client": {
      title: "`evenly verify-ledger`: peak memory, 3 million postings",
      reference: "the same command with a tenth of the postings",
    },
    "ledger/verify-copy": {
      title: "`evenly verify-ledger` beside `COPY`: 200,000 journals in groups of 20 members",
      reference: "`COPY` of the journals, postings and events, which checks nothing",
    },
    "ledger/verify-hledger": {
      title: "`evenly verify-ledger` beside hledger: 200,000 journals in groups of 20 members",
      reference: "`hledger check`, which checks no hashes or events",
    },
    "ledger/verify-ledger-bal": {
      title: "`evenly verify-ledger` beside Ledger: 200,000 journals in groups of 20 members",
      reference: "`ledger bal`, which checks no hashes or events",
    },
    "ledger/local-add": {
      title: "one `evenly add` on a local ledger, CPU time",
      reference:
        "a script that opens the same directory with PGlite's default settings and runs one query",
    },
    "manifest/overhead": {
      title: "executing and comparing one run",
      reference: "the bundled program alone",
    },
    "manifest/all-once": {
      title: "`npm run rerun` on the whole manifest, CPU time",
      reference: "the same number of empty Node processes, run in sequence",
    },
    "manifest/no-change": { title: "`receipts rerun`: 200 runs, no change", reference: dvc },
    "manifest/one-change": {
      title: "`receipts rerun`: 200 runs, one changed input",
      reference: dvc,
    },
    "manifest/large-input": {
      title: "`receipts rerun`: peak memory with a 2 GiB input",
      reference: "the same run with an empty input",
    },
    "site/build": { title: "`npm run build` in a fresh checkout", reference: astro },
    "site/build-text": { title: "`npm run build` after a prose edit", reference: astro },
    "site/build-again": { title: "`npm run build` with no changes", reference: astro },
    "site/live-ledger": {
      title: "live ledger startup, from click to first response",
      reference: "initializing and starting a PostgreSQL server",
    },
  },
  curves: {
    "admission/component-size": {
      title: "Witness search",
      along: "operations in the component",
      series: ["yichus", countingLoop],
    },
    "interleaving/operations": {
      title: "Exploring interleavings",
      along: "distinct operations of 3 steps",
      series: ["yichus", "SPIN"],
    },
    "ledger/postings": {
      title: "Verifying a ledger",
      along: "postings",
      series: ["verify", "rebuild", columnSum],
    },
  },
  /** The parts from which the labels of admission on PostgreSQL are composed. */
  postgres: {
    workloads: {
      hot: "Bosatsu handlers, 90% to one account",
      uniform: "Bosatsu handlers, uniform accounts",
      "rules-hot": "JSON rules, 90% to one account",
      "rules-uniform": "JSON rules, uniform accounts",
      "history-hot": "JSON rules with history, 90% to one account",
      "history-uniform": "JSON rules with history, uniform accounts",
      "counter-hot": "JSON rules with a counter in a second table, 90% to one account",
      "counter-uniform": "JSON rules with a counter in a second table, uniform accounts",
      "shared-hot": "JSON rules with a shared limit, 90% to one account",
      "shared-uniform": "JSON rules with a shared limit, uniform accounts",
      "funds-paying": "JSON rules with history, all from one account that has enough",
      "funds-sold-out": "JSON rules with history, all from one empty account and refused",
      "funds-lacking-2": "JSON rules with history, uniform accounts, 2% refused for lack of funds",
      "funds-lacking-20":
        "JSON rules with history, uniform accounts, 20% refused for lack of funds",
      "network-paying":
        "across a simulated network, with history, all from one account that has enough",
      "network-sold-out":
        "across a simulated network, with history, all from one empty account and refused",
      "network-lacking-20":
        "across a simulated network, with history, uniform accounts, 20% refused for lack of funds",
    },
    troubles: {
      deferred: "a shared limit defers 2%",
      failing: "a counter's constraint rejects 5%",
      "half-failing": "a counter's constraint rejects 50%",
      locked: "an unrelated counter is locked",
      "short-lock-wait": "an unrelated counter is locked and `lockWaitMs` is 20",
    },
    quantities: { rate: "transfers", p99: "p99 latency" },
    title: (workload: string, inFlight: string) =>
      `\`yichus/postgres\`: transfers, ${workload}, ${inFlight} in flight`,
    loopTitle: (workload: string, inFlight: string) =>
      `\`yichus/postgres\` beside a hand-written batch: transfers, ${workload}, ${inFlight} in flight`,
    troubleTitle: (quantity: string, trouble: string, inFlight: string) =>
      `\`yichus/postgres\`: ${quantity} when ${trouble}, ${inFlight} in flight`,
    effectTitle: (quantity: string, trouble: string, inFlight: string) =>
      `\`yichus/postgres\`: effect on ${quantity} when ${trouble}, ${inFlight} in flight`,
    statement: (connections: number) =>
      `one hand-tuned SQL statement per transfer, ${formatCount(connections, "connection")}`,
    loop: (batchSize: string) => `a hand-written PL/pgSQL loop over batches of ${batchSize}`,
    untroubled: "`yichus/postgres` when no transfer is deferred, fails or is blocked",
  },
};

export type BenchmarkTitles = typeof benchmarkTitles;
