/**
 * The English text of the components and pages. Sites override messages by key, so the keys are public API. The first
 * keys label the outcome of a rerun, and each key that ends in `Means` explains that outcome. A `Lede` is a page's
 * introduction.
 */
export const englishMessages = {
  good: "reproduced",
  bad: "changed",
  fail: "failed",
  unknown: "not accepted yet",
  unavailable: "not run here",
  edited: "edited",
  goodMeans: "The command was rerun for this page, and its output matches the accepted result.",
  badMeans: "The command was rerun, and its output differs from the accepted result.",
  failMeans: "The command was rerun, and did not finish as declared.",
  unknownMeans: "The command ran, but there is no accepted result to compare with yet.",
  unavailableMeans:
    "The machine that built this page could not run the command. The accepted result is shown.",
  editedMeans: "The inputs have changed since the result was accepted.",
  runs: "Receipts",
  runsLede: "Every result on this site comes from a program that anyone can rerun.",
  run: "Result",
  receipt: "Receipt",
  verdict: "Verdict",
  command: "Command",
  inFolder: "in the directory {folder}",
  exit: "exits with code {status}",
  needs: "Requires",
  sandbox: "Sandbox",
  sandboxBoth:
    "bubblewrap and Node’s permission model. The project and the home directory were hidden, except for Node and the program.",
  sandboxBubblewrap:
    "bubblewrap. The project and the home directory were hidden, except for installed tools. System files were readable.",
  sandboxNode:
    "Node’s permission model only. It limits file access through node:fs, but not through node:sqlite.",
  sandboxNone: "None. The command could read any file by its absolute path, and use the network.",
  outputs: "Outputs",
  inputs: "Inputs",
  inputsHelp: "The command runs in a directory that contains only these files.",
  withheld: "withheld: not published",
  fromRun: "output of {run}",
  libraries: "Libraries, which are not published: {names}",
  variables: "Environment: {names}",
  inexact: "not compared byte for byte",
  normalized: "Text that matches {patterns} was replaced in the outputs before they were compared.",
  tolerance:
    "Decimal numbers may differ by a relative {tolerance}. Within that, the accepted numbers are shown.",
  noStderr: "Standard error is not recorded.",
  printed: "Console output",
  findings: "Findings",
  accepted: "accepted",
  now: "now",
  more: "and {count} more",
  size: "{count} bytes",
  shownRows: "{shown} of {all} rows",
  wholeFile: "full file: {name}",
  everything: "Details of this result",
  audit: "Check it yourself",
  auditLede:
    "You do not have to trust these pages. One script checks every file published here against its digest, and needs only Node 20.",
  auditRead: "Read the script before you run it: {name}.",
  auditSums: "You can also use any SHA-256 tool in a copy of this directory:",
  auditRerun:
    "Matching digests do not prove that a program is correct. Its inputs are published too: download them, run the command and compare the output.",
  auditWithheld: "These inputs are withheld, so you cannot repeat the runs that read them: {names}",
  manifest: "the list of all runs",
  sums: "the digests of all files",
} as const;

/** All texts of the components and pages. `{…}` is a placeholder. */
export type Messages = { readonly [Name in keyof typeof englishMessages]: string };
