import type { Verdict } from "@receipts/formats/engine/manifest.ts";
import { importTranslations } from "../catalogues.ts";
import { withFallback } from "../fallback.ts";

/** The total number of runs, and how many of them are recorded, or need PostgreSQL or bubblewrap. */
type RerunCounts = {
  readonly all: number;
  readonly recorded: number;
  readonly postgres: number;
  readonly bubblewrap: number;
};

const messages = {
  blog: {
    description:
      "Articles on ledgers, outboxes and concurrency control. Every result links to the run that produced it.",
    lede: "Articles on ledgers, outboxes and concurrency control. Every result links to the run that produced it.",
  },
  demos: {
    description: "Try race conditions, batch admission and a double-entry ledger in your browser.",
    lede: "Every demo is interactive, and includes the inputs and commands to reproduce it.",
  },
  notes: {
    description: "How the parts of this project work, and what they cannot promise.",
    lede: "How each part works, what it checks, and what it cannot promise.",
  },
  audit: {
    browserTitle: "How the in-browser audit works",
    browserFiles:
      "The audit answers two questions. First, does the server deliver the files that the build produced? The page fetches every published file, bypassing caches, and compares its digest with the manifest and the checksum list. It uses audit.mjs, which you can also download.",
    browserRuns:
      "Second, do the programs produce these results? The page reruns every command that works in a browser on the published inputs, and compares the output with the digest in the manifest. Nothing leaves your machine.",
    browserVerdicts: [
      ["good", "the rerun’s output matches the manifest byte for byte"],
      ["bad", "the bytes differ; the report shows where"],
      ["unknown", "a download failed or a run did not finish, so there is no verdict"],
      ["unavailable", "the run needs something that a browser lacks, such as a PostgreSQL server"],
      ["edited", "you edited an input, so there is no verdict"],
    ] satisfies readonly (readonly [Verdict, string])[],
    otherVerdictNames:
      "“Reproduced” is “good” in the JSON report and in the output of receipts rerun.",
    browserNeedsScript:
      "The in-browser audit requires JavaScript. The commands below run the same checks without it.",
    tableTitle: (runs: number) => `The ${runs} runs behind this site`,
    lede: "Each run started in an empty directory with only its declared inputs, and had to reproduce the accepted output. Any difference would have blocked this deploy.",
    ledeNotRun:
      "Runs marked “not run” were not executed for this build, and show their accepted results. Every other run started in an empty directory with only its declared inputs, and had to reproduce the accepted output.",
    tableCaption: "Runs, in manifest order",
    outputs: "Outputs",
    checkTitle: "Audit from the command line",
    checkFiles:
      "The checksum list covers every output, every input and the manifest. These commands download the site into a new directory, site, and check the list:",
    checkStandalone:
      "The audit program, audit.mjs, also covers the pages. It reports changed, missing and unexpected files, and lists what it did not check. It is a single file that needs only Node. Pass it the downloaded directory or the site’s URL:",
    checkSecondOpinion:
      "The download includes second_opinion.py, which shares no code with the programs. It checks every admission decision and recomputes the ledgers’ balances, using only Python’s standard library:",
    checkRerun: (all: number) =>
      `So far, no program has been rerun. To confirm that the programs really produce the files, run this command. It downloads this site’s programs, reruns the ${all} runs that are not recorded on the published inputs, compares every output and verifies the certificates inside the results. It needs Node 20.12 or newer, and no clone.`,
    checkRerunNeeds: ({ all, recorded, postgres, bubblewrap }: RerunCounts) =>
      `The report should say “${all - recorded} of ${all} runs reproduced${recorded > 0 ? ` (${recorded} recorded)` : ""}”. PostgreSQL 15 or newer must be installed for ${postgres} of the runs, and Linux with bubblewrap for ${bubblewrap}. Without them, the audit lists the runs that it skipped and exits with code 2, unless you add --allow-partial.`,
    checkRerunUnpublished: (ids: readonly string[]) =>
      `The count is lower if the audit skips ${ids.join(", ")}, whose libraries or secrets are not published.`,
    checkOne: "To rerun a single command, see the run’s own page.",
    checkSigned:
      "None of these checks identifies the publisher. The project’s workflow signs each deploy with Sigstore. Name the repository that you trust, and these commands reject any other signer. In a clone, npm run audit verifies every file. Alternatively, gh verifies execution.json, which lists the page digests, and audit.mjs checks every file against the digest of execution.json.",
    limitsTitle: "What a passing audit does not prove",
    limits: [
      "It shows that a program is reproducible, not that it is correct. Read the source and its tests.",
      "It covers the results of the runs. The prose around them is not computed, and a digest can’t detect a wrong sentence.",
      "The checksum list comes from the same server as the files. It proves consistency, not authorship.",
    ],
    limitsPerformance: "It does not cover time or memory, which are measured separately:",
    showRuns: "Show every run with its command and digests",
  },
};

export type PageMessages = typeof messages;

/** The text of the pages that are not written in MDX. */
export const pageMessages = withFallback(messages, importTranslations("pages"));
