import type { Messages } from "receipts/presentation/language/english.ts";
import { importTranslations } from "../catalogues.ts";
import { withFallback } from "../fallback.ts";

const messages = {
  /** Overrides or translates the text of the `@receipts/astro` components. */
  components: { audit: "Audit this site in your browser" } as Partial<Messages>,
  indexDescription: "Every command behind this site’s results, grouped by subject.",
  orNewer: (tool: string) => `${tool} or newer`,
  emptyDatabase: "an empty database, which PGHOST and PGDATABASE name",
  acceptedWith: (tool: string, version: string) => `${tool} (accepted with ${version})`,
  notRunCaption: "Not run for this build: these are the accepted results.",
  permission: "Permission",
  childProcesses: "The run may start processes, so Node’s permission model does not apply to it.",
  receipt: "Receipt",
  run: "Run",
  command: "Command",
  verdict: "Verdict",
  exit: (code: number) => `exit ${code}`,
  directory: "Directory",
  rerunHelp:
    "This command repeats the run and compares its output with the published result. It needs Node and npm.",
  rerunNeedsTools: (tools: readonly string[]) => `It also needs ${tools.join(", ")}.`,
  rerunNeedsServer: "This run also needs PostgreSQL 15 or newer.",
  rerunNeedsBubblewrap: "It starts processes, inside bubblewrap where that works.",
  installProgram: (packages: readonly string[]) =>
    `To install ${packages.join(" and ")} in the current directory:`,
  installFromRepository:
    "You need Git, Node and npm. Run these commands in a clone of the repository to put its programs on your PATH:",
  measureInRepository:
    "A recorded run has no archive. Execute it in a clone of the repository, and expect different values.",
  rerunInRepository: "Repeat this run in a clone of the repository. You need Git, Node and npm.",
  rerunNeedsUnpublished: (needs: readonly string[]) =>
    `You must provide ${needs.join(", ")}, which the site does not publish.`,
  rerunExecutes: "The rerun executes this command:",
  cloneRepository: "The inputs and the source code are in the repository:",
  thenRunCommand:
    "Once you have the program and its inputs, run the command from the directory shown.",
  howToGet: (program: string) => `How to get ${program}`,
  getSources: "How to get the source code",
  publishedOutput: "The published run printed:",
  runHere: "run it here",
  needsScript:
    "Rerunning in the browser requires JavaScript. You can run the same command on your machine.",
  lines: (first: number, last: number) =>
    first === last ? `line ${first}` : `lines ${first} to ${last}`,
  origins: {
    title: "Where the numbers come from",
    lede: "Each number on this page, with the output line that it comes from.",
    value: "is the value of",
    length: "is the number of entries in",
    operation: (id: string) => `The batch defines ${id} at`,
    declaration: (name: string) => `The spec declares the effects of ${name} at`,
    from: "Inputs:",
  },
  withoutRepository:
    "To run the command itself, download its inputs and keep their relative paths.",
};

export type RunMessages = typeof messages;

export const runMessages = withFallback(messages, importTranslations("run"));
