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
    "Receipts documents three tools: ",
    yichus,
    " finds race conditions in PostgreSQL transactions, ",
    evenly,
    " is a double-entry ledger, and ",
    receipts,
    " recomputes every result on this site at build time.",
  ] as readonly (string | Link)[],
  raceHeadline: ["Two people buy the last ticket.", "You choose who goes next."],
  moreRaces: "More races, including one that no isolation level prevents",
  ownCode: {
    title: "Run this on your own code",
    text: "yichus runs your transactions in every interleaving on a real PostgreSQL, and prints one that fails. Write them as SQL, or call your own functions from a test. You need Node, and PostgreSQL 15 or newer.",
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
      path: "demos/admission",
      title: "Admit a batch",
      description: "See which transfers need no lock, and why the others are deferred.",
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
