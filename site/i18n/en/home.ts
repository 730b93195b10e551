/** A link with a one-sentence description of its target. `path` excludes the language prefix. */
export type LinkCard = {
  readonly path: string;
  readonly title: string;
  readonly description: string;
};

export const messages = {
  title: "race testing for PostgreSQL, a double-entry ledger, and reproducible docs",
  description:
    "Documentation and live demos for yichus, evenly and receipts. Every result on this site is computed at build time, and you can rerun it.",
  intro: "Three programs, with results that you can rerun.",
  // Each text follows the program's name.
  programs: {
    yichus: "finds race conditions on PostgreSQL, and commits safe writes in batches.",
    evenly: "tracks shared expenses in an append-only, double-entry ledger.",
    receipts: "reruns the commands behind published numbers, and fails if one changes.",
  },
  quickStart: "Quick start",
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
      "This needs no root. npm 12 and newer need `--allow-remote=root` to take a package from a URL; “root” means the package that you name, not its dependencies.",
    quickStart: "Race testing quick start",
    install: "Installation",
  },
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
