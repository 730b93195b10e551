import { importTranslations } from "../catalogues.ts";
import { withFallback } from "../fallback.ts";

/** A link with a one-sentence description of its target. `path` excludes the language prefix. */
export type LinkCard = {
  readonly path: string;
  readonly title: string;
  readonly description: string;
};

const messages = {
  title: "an engineering blog that reruns its results at deploy",
  description:
    "Articles and demos on batch admission, append-only ledgers and race conditions. Results are rerun at deploy or labelled as recorded, and you can audit them.",
  headline: "An engineering blog that reruns its results at deploy",
  lede: "The results in these articles and demos come from programs, and `deploy-manifest.json` records how. If a result changes, the build fails. Timings are recorded instead. Anyone can audit what was published.",
  // The page inserts a number between these parts.
  example: [
    "For example, the first article below says that ",
    " of its transfers are safe in any order. Click that number to see the program’s output, or open its receipt for the command and its inputs.",
  ],
  features: {
    admission: {
      path: "blog/admission-without-locks",
      title: "Transfers that need no lock",
      description:
        "If a batch of transfers stays within every account’s limits in any order, it can commit in one write. A solver finds those transfers, and defers the rest.",
      caption:
        "Each band covers every balance that the admitted transfers can reach. A dashed line is a deferred transfer.",
    },
    ledger: {
      path: "blog/the-append-only-ledger",
      title: "Delete every balance, and lose nothing",
      description:
        "A balance is only the sum of an append-only history, so it can be discarded and rebuilt. The history is what needs protection, and you can try to forge it.",
    },
  },
  puzzleTitle: "Puzzle: two people buy the last ticket",
  puzzle:
    "Ana and Ben each read the stock and then buy. You choose whose SQL statement runs next, and each choice adds a step to the diagram. One complete order of their steps is an interleaving.",
  moreRaces: "More races, including one that no isolation level prevents",
  programsTitle: "The programs",
  programsIntro: "These programs produce and check the site’s results. Each also works alone.",
  install: "How to install them",
  // Each text follows the program's name.
  programs: {
    receipts: "reruns the commands behind published numbers, and fails the build if one changes.",
    "yichus admit": "commits the operations of a batch that are safe in any order, in one write.",
    "yichus race":
      "finds race conditions on a real PostgreSQL. With `--scan` (experimental), it races the requests of your existing API tests.",
    evenly: "tracks shared expenses in an append-only, double-entry ledger.",
  },
  quickStart: "Quick start",
  demosTitle: "Try it in your browser",
  demos: [
    {
      path: "demos/admission",
      title: "Admit a batch",
      description: "Edit the transfers, the rules or the handlers, and see which transfers wait.",
    },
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
      path: "blog/why-the-watermark",
      title: "Lose an outbox event",
      description: "See how a relay skips an event, and why the usual fix is not enough.",
    },
    {
      path: "audit",
      title: "Audit this site",
      description:
        "Your browser downloads every file, reruns the programs and compares the output.",
    },
  ] as readonly LinkCard[],
  allRuns: "List all runs",
  allReproduced:
    "Except for the recorded ones, each run started in an empty directory with only its declared inputs, and reproduced the accepted output byte for byte. Any difference would have failed the build.",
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

/** The text of the home page. */
export const homeMessages = withFallback(messages, importTranslations("home"));
