import { importTranslations } from "../catalogues.ts";
import { withFallback } from "../fallback.ts";

const messages = {
  title: "Changes since the last deploy",
  notBuilt: "These pages were rendered without a full build, so there is nothing to compare.",
  noPreviousDeploy: "This build was not given a previous deploy to compare with.",
  noChanges: (unchanged: number) =>
    `No changes: all ${unchanged} runs have the same inputs and outputs as before.`,
  summary: (changed: number, unchanged: number) =>
    `${changed === 1 ? "1 run" : `${changed} runs`} changed; ${unchanged} did not.`,
  changes: { added: "added", removed: "removed", changed: "changed" },
  // The label for each kind of item that can change. The keys are the values of `part` in diff.json.
  parts: { row: "manifest entry", material: "input", product: "output", byproduct: "stream" },
  before: "before",
  after: "after",
  none: "none",
  moreDifferences: (count: number) => `and ${count} more differences`,
  rawData: "Raw data",
  homeLink: "Changes since the last deploy",
  buildersTitle: "Independent builds",
  buildersHelp:
    "Each of these machines executed the manifest, except for runs marked “not run”, and compared its outputs with the accepted results. The first one built this site.",
  machine: "Machine",
  verdicts: "Verdicts",
  log: "log",
};

export type DeployMessages = typeof messages;

export const deployMessages = withFallback(messages, importTranslations("deploy"));
