import type { AuditMark, FileGroup } from "../../islands/audit/verdicts.ts";
import { importTranslations } from "../catalogues.ts";
import { withFallback } from "../fallback.ts";

const messages = {
  start: "Audit the whole site",
  options: "Audit options",
  runAgain: "Run the audit again",
  includePages: "Include pages, scripts and styles",
  includeDatabaseRuns: (size: string) => `Include the ledger runs (loads PostgreSQL, ${size})`,
  manifestDigest: "Expected SHA-256 of the manifest (optional; take it from a checkout)",
  executionDigest:
    "Expected SHA-256 of execution.json, which also covers the pages (optional; use a saved or signed value)",
  invalidDigest: "A SHA-256 is 64 hexadecimal digits.",
  edit: "Edit an input first",
  editHelp:
    "Test the audit itself: edit an input, and every run that reads it uses your version. These runs are marked as edited, because their output says nothing about the published result.",
  optionsChanged:
    "You have changed the options or a file since the audit started. Run it again, or undo the change to see its report.",
  editInputLabel: "Input to edit",
  editTextLabel: "Your version",
  editedNotice: (path: string) => `You edited ${path}, so this run has no verdict.`,
  editedOutputIdentical: "The output still matches the published one.",
  runsEdited: (count: number) =>
    count === 1
      ? "1 run used an input that you edited."
      : `${count} runs used an input that you edited.`,
  starting: "Fetching the audit program and the manifest…",
  readingFiles: "Downloading files and comparing digests…",
  rateLimited: "The host limits requests (HTTP 429), so the audit is waiting between downloads…",
  manifestUnreadable: "The manifest could not be read, so nothing else was checked.",
  running: "Rerunning programs in this browser…",
  runningUndecided: "Rerunning programs in this browser. The audit can still fail.",
  unfinished: "not finished",
  startingProgress: "Starting",
  fileProgress: (done: number, total: number) => `Files: ${done} of ${total}`,
  runProgress: (done: number, total: number) => `Runs: ${done} of ${total}`,
  showTable: "The result for each run and group of files",
  caption: "Audit results",
  itemColumn: "Item",
  publishedColumn: "Published files",
  rerunColumn: "Rerun",
  groups: {
    lists: "Manifest, checksum list and tools",
    sources: "Inputs",
    schemas: "Schemas",
    pages: "Pages, scripts and styles",
  } satisfies Record<FileGroup, string>,
  // The verdicts of the whole audit.
  results: {
    good: "passed",
    bad: "failed",
    unknown: "unknown",
    unavailable: "unavailable",
    edited: "edited",
  } satisfies Record<AuditMark, string>,
  // Replaces `marks.good` for files, which are compared but not rerun.
  filesMatch: "match",
  // The verdicts of a rerun.
  marks: {
    good: "reproduced",
    bad: "different",
    unknown: "unknown",
    unavailable: "unavailable",
    edited: "edited",
  } satisfies Record<AuditMark, string>,
  problemLabels: {
    changed: "changed",
    "line endings": "line endings",
    missing: "missing",
    extra: "not listed",
    "wrong figure": "figure differs from its output",
    "web page": "the host sent a web page",
    "could not check": "could not be read",
    "other result": "different result",
    "wrong certificate": "invalid certificate",
  },
  files: (count: number) => (count === 1 ? "1 file" : `${count} files`),
  waiting: "…",
  noRun: "–",
  // The reasons why a run cannot be repeated in the browser.
  needs: {
    author: "recorded: the result is the publisher’s word",
    server: "needs a PostgreSQL server",
    program: "its program does not run in a browser",
    database:
      "needs the in-browser database: include the ledger runs above, or use the run’s own page",
  },
  inputsDiffer: (names: string) =>
    `This host serves a version of ${names} that differs from the manifest, so the rerun has no verdict.`,
  sentenceSeparator: " ",
  allFilesMatch: (count: number) => `All ${count} files checked match their digests.`,
  fileProblems: (count: number) =>
    count === 1 ? "1 file problem was found." : `${count} file problems were found.`,
  figuresCompared: (count: number) =>
    count === 1
      ? "1 figure was compared with its output."
      : `${count} figures were compared with their outputs.`,
  runsReproduced: (good: number, total: number) => `${good} of ${total} runs were reproduced here.`,
  runsDiffering: (count: number) =>
    count === 1 ? "1 run produced different output." : `${count} runs produced different output.`,
  runsUnknown: (count: number) =>
    count === 1 ? "1 run has no verdict." : `${count} runs have no verdict.`,
  runsUnavailable: (count: number) =>
    `${count === 1 ? "1 run" : `${count} runs`} cannot run in a browser.`,
  runsRecorded: (count: number) =>
    `${count === 1 ? "1 run is" : `${count} runs are`} recorded, and never rerun.`,
  stopped: "You stopped the audit, so it is incomplete.",
  programLoadFailed: (reason: string) =>
    `The audit program could not be loaded, so nothing was checked: ${reason}`,
  notChecked: "Not checked",
  // What the audit did not check. The keys are the codes that the audit program reports.
  uncheckedAspects: {
    recorded: () =>
      "Recorded results. Their files were checked, but they are the publisher’s word.",
    origin: (manifest: string) =>
      `Whether this manifest matches the repository. An attacker who controls the host can recompute every digest. This manifest has SHA-256 ${manifest}; enter the digest from a checkout under “Audit options” to compare them.`,
    signature: () => "The publisher: no signature was verified.",
    rerun: () =>
      "Runs marked unavailable or skipped. “Audit from the command line” has a command that reruns those that are not recorded.",
    certificates: () =>
      "The certificates inside the results. The command-line rerun also verifies them.",
    clocks: () =>
      "Timings, memory, machine and tool versions in execution.json, which have no expected values.",
    unlisted: () => "Unlisted files on the host: a browser cannot list directories.",
    "pages not held": (_: string, execution: string) =>
      `Whether the pages are the ones that were published. The manifest does not cover pages, and anyone who changes one can also rewrite execution.json. Marked figures are compared with their outputs, but only a rebuild, a trusted digest or a signature covers other text. The SHA-256 of execution.json is ${execution}; enter a digest that you trust under “Audit options” to compare them.`,
    "kept by the host": () =>
      "_headers or 404.html: like many hosts, this one does not serve the file, so it cannot be compared.",
    pages: () => "Pages, scripts and styles: their digest list is missing.",
    skipped: () => "Pages, scripts and styles: you excluded them.",
  },
  copyText: "Copy the report as text",
  copyJson: "Copy as JSON",
  copied: "Copied.",
  clipboardBlocked: "The browser blocked clipboard access. The report is selected below:",
  downloadNotice: (siteSize: string | undefined, databaseSize: string) =>
    `The audit downloads the published files (${siteSize === undefined ? "size not available" : `${siteSize} before compression`}), and PostgreSQL for the ledger runs (${databaseSize}). It reads each page at both of its addresses. It reruns programs in this tab, which can take several minutes. You can stop it at any time, or leave parts out under “Audit options”.`,
  skipped: "skipped",
  runsSkipped: (count: number) =>
    `${count === 1 ? "1 ledger run was" : `${count} ledger runs were`} skipped, as you chose.`,
};

export type AuditMessages = typeof messages;

export const auditMessages = withFallback(messages, importTranslations("audit"));
