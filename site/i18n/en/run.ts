import type { Verdict } from "@receipts/formats/engine/manifest.ts";
import type { Sandbox } from "@receipts/formats/engine/sandboxes.ts";

export const messages = {
  verdicts: {
    good: "reproduced",
    bad: "different",
    fail: "failed",
    unknown: "unknown",
    unavailable: "not run",
    edited: "edited",
  } satisfies Record<Verdict, string>,
  verdictDescriptions: {
    good: "The output matches the accepted result byte for byte.",
    bad: "The output differs from the accepted result.",
    fail: "The run did not finish as declared.",
    unknown: "The run finished, but it has no accepted result yet.",
    unavailable: "This run was not executed for this build. The accepted result is shown.",
    edited: "The inputs have changed, and the new result is not accepted yet.",
  } satisfies Record<Verdict, string>,
  inexactMatch: "The output matches the accepted result, but it was not compared byte for byte.",
  needs: "Needs",
  joinList: (items: readonly string[]) => items.join(", "),
  orNewer: (tool: string) => `${tool} or newer`,
  acceptedWith: (tool: string, version: string) => `${tool} (accepted with ${version})`,
  observed:
    "receipts add found the inputs and outputs by observing this command. The run has a fixed time zone, locale and hash seed.",
  binaryFile: "This file is not UTF-8 text. Use the raw link to download it.",
  notRunCaption: "Not run for this build: these are the accepted results.",
  sandbox: "Sandbox",
  sandboxes: {
    "bubblewrap+node":
      "bubblewrap and Node’s permission model. The project and the home directory were hidden, except for Node and the program.",
    bubblewrap:
      "bubblewrap. The project and the home directory were hidden, except for installed tools. System files were readable.",
    node: "Node’s permission model only. It limits file access through node:fs, but not through node:sqlite.",
    none: "None. The command could read any file by its absolute path, and use the network.",
  } satisfies Record<Sandbox, string>,
  permission: "Permission",
  childProcesses: "The run may start processes, so Node’s permission model does not apply to it.",
  receipt: "Receipt",
  run: "Run",
  command: "Command",
  verdict: "Verdict",
  exit: (code: number) => `exit ${code}`,
  directory: "Directory",
  raw: "raw",
  rawLabel: (name: string) => `raw ${name}`,
  pageLink: "page",
  pageLabel: (name: string) => `page of ${name}`,
  inputs: "Inputs",
  inputsHelp: "The program ran in a directory that contained only these files.",
  inputsHelpNotRun: "The accepted result was computed from these files.",
  outputs: "Outputs",
  outputsHelp: "The program wrote these files. Numbers on other pages come from them.",
  outputsHelpNotRun: "These are the accepted outputs. Numbers on other pages come from them.",
  asTree: "Tree view",
  asText: "Text view",
  stdout: "Standard output",
  stderr: "Standard error",
  noOutput: "No output.",
  digest: "SHA-256",
  size: (bytes: number) => `${bytes} bytes`,
  schema: "schema",
  entryCount: (count: number) => (count === 1 ? "1 entry" : `${count} entries`),
  shownOn: "Shown on",
  runYourself: "Run it yourself",
  rerunHelp:
    "This command repeats the run and compares its output with the published result. It needs Node and npm.",
  rerunNeedsTools: (tools: readonly string[]) => `It also needs ${tools.join(", ")}.`,
  rerunNeedsServer: "This run also needs PostgreSQL 15 or newer.",
  rerunNeedsBubblewrap: "It starts processes, inside bubblewrap where that works.",
  installPackages:
    "The inputs use npm packages, which the rerun includes. To install them beside your own copy of the inputs:",
  installProgram: (program: string) => `To install ${program} in the current directory:`,
  installFromRepository:
    "You need Git, Node and npm. Run these commands in a clone of the repository to put its programs on your PATH:",
  rerunInRepository: "Repeat this run in a clone of the repository. You need Git, Node and npm.",
  rerunNeedsUnpublished: (needs: readonly string[]) =>
    `You must provide ${needs.join(", ")}, which the site does not publish.`,
  rerunExecutes: "The rerun executes this command:",
  cloneRepository: "The inputs and the source code are in the repository:",
  thenRunCommand: "Then run the command from the directory shown.",
  howToGet: (program: string) => `How to get ${program}`,
  expectExit: (code: number) => `Expected exit code: ${code}.`,
  findings: "Findings",
  more: (count: number) => `and ${count} more`,
  accepted: "accepted",
  actual: "actual",
  openRun: "run details",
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
