import { formatCount } from "@receipts/formats/text/plural.ts";

const emptyNode = "an empty process, `node -e 0`";
const pgledger = "pgledger's transfer function, which writes two entries and no event";
const columnSum = "summing one column of the postings table";
const dvc = "`dvc repro` on the same steps";
const astro = "`astro build` alone";

/** The labels of the benchmarks, by id. Read them through `../benchmark-titles.ts`, which explains their imports. */
export const benchmarkTitles = {
  figures: {
    "language/cold-start": {
      title: "`yichus admit` on the sample batch, CPU time",
      reference: emptyNode,
    },
    "language/checkout-start": {
      title: "`yichus --help` in a checkout, called by name without npx, CPU time",
      reference: emptyNode,
    },
    "admission/batch-command": {
      title: "`yichus admit`: 8,190 transfers over 50 accounts, with Bosatsu handlers, CPU time",
      reference:
        "a Node script with a greedy loop, which neither explains nor replays its decisions",
    },
    "admission/network-round-trip": {
      title: "a round trip to PostgreSQL across the simulated network",
      reference: "the same round trip on a Unix socket",
    },
    "admission/payouts": {
      title: "`yichus admit`: 80,000 sorted payouts from one account, CPU time",
      reference: "the same command with 20,000 payouts",
    },
    "admission/payouts-certificate": {
      title: "`yichus verify-certificate`: 80,000 sorted payouts from one account, CPU time",
      reference: "the same command with 20,000 payouts",
    },
    ...labelModel("outbox-5", "an outbox with 5 writers and a relay"),
    ...labelModel("outbox-6", "an outbox with 6 writers and a relay"),
    ...labelModel("counter-7", "7 distinct operations of 3 steps"),
    ...labelModel("withdrawals", "9 withdrawals that take a lock or return early"),
    "interleaving/race-scan": {
      title: "`yichus race --scan` without its sandbox: ten distinct requests",
      reference: "a separate `yichus race --preemptions 1 --first` for each request",
    },
    "interleaving/race-scan-twenty": {
      title: "`yichus race --scan` without its sandbox: twenty distinct requests",
      reference: "the same scan of ten requests",
    },
    "interleaving/race-doctors": {
      title:
        "`yichus race`: 1,680 interleavings at read committed in about 75 runs, with the start of its server",
      reference: "PostgreSQL's `isolationtester`, which takes 1,680 runs",
    },
    "ledger/add-clients-1": {
      title:
        "evenly's `add`: splitting an expense and writing it with its event and journal, 1 client",
      reference: pgledger,
    },
    "ledger/add-clients-8": {
      title:
        "evenly's `add`: splitting an expense and writing it with its event and journal, 8 clients",
      reference: pgledger,
    },
    "ledger/add-clients-16": {
      title:
        "evenly's `add`: splitting an expense and writing it with its event and journal, 16 clients",
      reference: pgledger,
    },
    "ledger/consume": {
      title: "evenly's `consume`: reading events with a handler that does nothing",
      reference: "a polling loop that reads the same batches and stores its position",
    },
    "ledger/verify-million": {
      title: "`evenly verify-ledger`: 3 million postings",
      reference: columnSum,
    },
    "ledger/rebuild-million": {
      title: "`evenly rebuild-balances`: 3 million postings, no wrong balance",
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
    "manifest/all-once": {
      title: "`npm run rerun` on the whole manifest, CPU time",
      reference: "the same number of empty Node processes, run in sequence",
    },
    "manifest/no-change": {
      title: "`receipts rerun`: 200 runs, no change, all cached",
      reference: dvc,
    },
    "manifest/one-change": {
      title: "`receipts rerun`: 200 runs, one changed input, the others cached",
      reference: dvc,
    },
    "manifest/all-executed": {
      title: "`receipts rerun --all`: 200 runs, all executed",
      reference: "`dvc repro --force` on the same steps",
    },
    "manifest/pandas-chart": {
      title: "a chart's new title below a cell that takes 4 s, until the page shows it",
      reference: "an edit of the slow cell",
    },
    "manifest/pandas-typo": {
      title: "a typo below a cell that takes 4 s, until the page shows the error",
      reference: "a new title in the same cell",
    },
    "manifest/pandas-save-5": {
      title: "a saved cell that imports pandas, until the page shows it: 5 posts",
      reference: "saved prose",
    },
    "manifest/pandas-accept-5": {
      title: "`receipts accept`: 5 pandas notebooks, no change",
      reference: "`receipts rerun` on the same blog",
    },
    "manifest/pandas-save-50": {
      title: "a saved cell that imports pandas, until the page shows it: 50 posts",
      reference: "saved prose",
    },
    "manifest/pandas-accept-50": {
      title: "`receipts accept`: 50 pandas notebooks, no change",
      reference: "`receipts rerun` on the same blog",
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
    "interleaving/counter": {
      title: "`yichus interleave --bound 100000000`, with its start",
      along: "distinct operations of 3 steps",
      series: ["yichus", "SPIN"],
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
    statement: (connections: number | undefined) =>
      `one hand-tuned SQL statement per transfer${connections ? `, ${formatCount(connections, "connection")}` : ""}`,
    loop: (batchSize: string) => `a hand-written PL/pgSQL loop over batches of ${batchSize}`,
    untroubled: "`yichus/postgres` when no transfer is deferred, fails or is blocked",
  },
};

export type BenchmarkTitles = typeof benchmarkTitles;

/** Returns the labels of a model's three comparisons with SPIN. */
function labelModel(name: string, description: string) {
  const title = `\`yichus interleave --bound 100000000\`: ${description}`;
  return {
    [`interleaving/${name}`]: {
      title,
      reference: "SPIN's verifier, without the time to compile it",
    },
    [`interleaving/${name}-compile`]: {
      title: `${title}, after an edit`,
      reference: "SPIN, with the time to generate and compile its verifier",
    },
    [`interleaving/${name}-memory`]: {
      title: `${title}, peak memory`,
      reference: "the peak memory of SPIN's verifier",
    },
  };
}
