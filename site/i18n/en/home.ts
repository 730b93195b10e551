/** A link to a page. `path` excludes the language prefix. */
type Link = { readonly path: string; readonly title: string };

/** A link with a one-sentence description of its target. */
export type LinkCard = Link & { readonly description: string };

export const yichus: Link = { path: "docs/race", title: "yichus" };

export const evenly: Link = { path: "docs/evenly", title: "evenly" };

export const receipts: Link = { path: "docs/receipts", title: "receipts" };

export const messages = {
  title: "race testing for PostgreSQL, a double-entry ledger, and reproducible docs",
  description:
    "Documentation and live demos for yichus, evenly and receipts. Every result on this site is computed at build time, and you can rerun it.",
  intro: [
    "Receipts explains concurrency and ledgers on PostgreSQL with results that you can rerun, and documents the programs behind them: ",
    yichus,
    ", ",
    evenly,
    " and ",
    receipts,
    ".",
  ] as readonly (string | Link)[],
  raceHeadline: ["Two people buy the last ticket.", "You choose who goes next."],
  moreRaces: "More races, including one that no isolation level prevents",
  features: {
    ledger: {
      path: "blog/the-append-only-ledger",
      title: "A ledger that exposes a forgery",
      description:
        "Every bill sums to zero, and mistakes are reversed instead of overwritten. Try to forge one, and meet each safeguard in turn.",
      caption: "One share was edited in the database, and the verifier found it:",
    },
    admission: {
      path: "demos/admission",
      title: "Transfers that need no lock",
      description:
        "If a batch stays within its limits in every order, it can commit in one write. Change the amounts, and see which transfers have to wait.",
      caption:
        "Each band covers every balance that the admitted transfers can reach. A dashed line is a deferred transfer.",
    },
  },
  ownCode: {
    title: "Run this on your own code",
    text: "yichus runs your transactions in every interleaving on a real PostgreSQL, and prints one that fails. Write them as SQL, or call your own functions from a test. You need Node, and PostgreSQL 15 or newer.",
    remoteFlag:
      "This needs no root. npm 12 and newer need --allow-remote=root to take a package from a URL; “root” means the package that you name, not its dependencies.",
    quickStart: "Race testing quick start",
    install: "Installation",
  },
  toolsTitle: "Get started",
  tools: [
    {
      path: "docs/race",
      title: "yichus race",
      description: "Find lost updates, write skew and deadlocks in SQL or application code.",
    },
    {
      path: "docs/admit",
      title: "yichus admit",
      description:
        "Decide which operations in a batch are safe in any order and can commit in one write.",
    },
    {
      path: "docs/evenly",
      title: "evenly",
      description: "Track shared expenses in an append-only ledger, and verify its history.",
    },
    {
      path: "docs/receipts",
      title: "receipts",
      description:
        "Rerun the commands behind your published numbers, and fail the build when one changes.",
    },
  ] as readonly LinkCard[],
  allDocs: "All documentation",
  glossary: "Glossary",
  demosTitle: "Try it in your browser",
  demos: [
    {
      path: "demos/ledger-live",
      title: "Break a ledger",
      description:
        "PostgreSQL runs in this tab. Rewrite history as the owner, and see what the verifier finds.",
    },
    {
      path: "demos/anomalies",
      title: "Compare isolation levels",
      description: "See which anomalies each of PostgreSQL’s isolation levels allows.",
    },
    {
      path: "demos/interleavings",
      title: "Step through a race",
      description:
        "A model checker explores every interleaving and shows the shortest one that fails.",
    },
    {
      path: "audit",
      title: "Audit this site",
      description:
        "Your browser downloads every file, reruns the programs and compares the output.",
    },
  ] as readonly LinkCard[],
  exampleTitle: "How an outbox loses an event",
  // The page inserts a number between each two of these parts.
  example: [
    "Two transactions insert events into an outbox table, and a relay reads them in ID order. Of the ",
    " possible interleavings, ",
    " lose an event, with no error and nothing in the logs. Here is one, as PostgreSQL ran it.",
  ],
  exampleLink: "Why it happens, and how to fix it",
  allRuns: "List all runs",
  allReproduced:
    "Each run started in an empty directory with only its declared inputs, and reproduced the accepted output byte for byte. Any difference would have failed the build.",
  someNotRun:
    "Some runs were not executed for this build, so their pages show the accepted results. No executed run differs from its accepted result.",
  someNotReproduced:
    "Some runs did not reproduce the accepted result. The audit page has the details.",
  auditLink: "All runs, with digests",
  verifyTitle: "How to verify a number",
  verify: [
    "Click it. A number with a dotted underline shows the program output that it came from.",
    "Rerun it. Every result comes with its command, and many also run in your browser.",
    "Compare it. All inputs and outputs are published, and one checksum list covers them.",
  ],
};

export type HomeMessages = typeof messages;
