import { importTranslations } from "../catalogues.ts";
import { withFallback } from "../fallback.ts";

/** A link with a one-sentence description of its target. `path` excludes the language prefix. */
export type LinkCard = {
  readonly path: string;
  readonly title: string;
  readonly description: string;
};

const messages = {
  title: "Money, concurrency and PostgreSQL",
  description:
    "Articles and demos on race conditions, append-only ledgers and batch admission in PostgreSQL. Results are rerun at each deploy or labelled as recorded.",
  headline: "An engineering blog about money, concurrency and PostgreSQL",
  tagline: "Click an underlined number to see the run behind it.",
  race: "Ana and Ben both try to buy the last ticket. In the wrong order, their SQL statements sell it twice.",
  raceArticle: "Read why the ticket can be sold twice, and three ways to fix it",
  articlesTitle: "Articles",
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
        "Your browser checks the published files, and repeats some of the runs: those that work in a browser.",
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
