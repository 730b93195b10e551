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
  lede: "The results in these articles and demos come from programs, and `deploy-manifest.json` says how. If a result changes, the build fails. Timings are recorded instead. Anyone can audit what was published.",
  // The page inserts the number of admitted transfers, then the number of all, between these parts.
  example: [
    "For example, a program finds that ",
    " of ",
    " simultaneous bank transfers can run in any order without overdrawing an account. Click a number to see the program’s output, or open the receipt below for its command and inputs.",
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
      path: "audit",
      title: "Audit this site",
      description:
        "Your browser downloads every file, reruns the programs and compares the output.",
    },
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
      path: "blog/why-the-watermark",
      title: "Lose an outbox event",
      description: "See how a relay skips an event, and why the usual fix is not enough.",
    },
    {
      path: "demos/races",
      title: "Sell the last ticket twice",
      description:
        "Choose whose SQL statement runs next, and see which races each isolation level allows.",
    },
    {
      path: "demos/interleavings",
      title: "Step through a race",
      description:
        "A model checker explores every interleaving and shows the shortest one that fails.",
    },
  ] as readonly LinkCard[],
};

export type HomeMessages = typeof messages;

/** The text of the home page. */
export const homeMessages = withFallback(messages, importTranslations("home"));
