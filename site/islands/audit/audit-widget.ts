import { getErrorMessage } from "@receipts/formats/text/error-message.ts";
import type { AuditReport } from "receipts/audit/standalone/index.ts";
import { auditMessages } from "../../i18n/en/audit.ts";
import { tamperMessages } from "../../i18n/en/tamper-file.ts";
import { formatMegabytes } from "../database/files.ts";
import { createCommandRunner } from "../rerun/run-in-worker.ts";
import { defineWidget, pageLanguage } from "../widget/define.ts";
import {
  buttonRow,
  createStatusArea,
  element,
  setContent,
  showStatus,
  verdictLine,
} from "../widget/elements.ts";
import { followControls } from "../widget/follow-controls.ts";
import { getInsecureContextMessage } from "../widget/secure-origin.ts";
import { createProgressMeter, createTask } from "../widget/task.ts";
import type { AuditedRun, AuditModule } from "./audit-module.ts";
import { createInputEditor, type InputEditor } from "./input-editor.ts";
import { createOptionsForm } from "./options-form.ts";
import { createProblemLine, explainFiles, explainRun } from "./problems.ts";
import { createReportFooter } from "./report-footer.ts";
import {
  type BrowserAuditOptions,
  type BrowserAuditResult,
  type InterruptedAudit,
  runBrowserAudit,
} from "./run-checks.ts";
import { fetchSiteSize } from "./site-size.ts";
import { summarizeAudit, summarizeUnfinishedAudit } from "./summary.ts";
import { createAuditTable } from "./table.ts";
import { getUnavailableVerdict } from "./verdicts.ts";

const messages = auditMessages[pageLanguage];

/** The time limit of each rerun. It is then stopped, with a message. */
const limitMilliseconds = 120_000;

/**
 * `<audit-here data-base="…" data-titles="…" data-workers="…">` checks the published files and repeats every
 * run that a browser can repeat.
 */
defineWidget("audit-here", (host) => {
  const base = new URL(host.dataset["base"] ?? "/", location.href).href;
  const state: AuditState = {
    base,
    titles: JSON.parse(host.dataset["titles"] ?? "{}"),
    workers: JSON.parse(host.dataset["workers"] ?? "{}"),
    status: createStatusArea(),
    meter: createProgressMeter(),
    problemsArea: element("div", "problems"),
    resultsArea: element("div", "found"),
  };
  const form = createOptionsForm(createSourceEditor(state));
  const outdatedNotice = element("div", { "aria-live": "polite" });
  let auditedOptions: string | undefined;
  // A report is hidden while the options differ from those with which it started.
  const update = (): void => {
    const isOutdated =
      auditedOptions !== undefined && auditedOptions !== JSON.stringify(form.read());
    for (const part of [state.status, state.problemsArea, state.resultsArea])
      part.hidden = isOutdated;
    if (outdatedNotice.hasChildNodes() === isOutdated) return;
    showStatus(outdatedNotice, ...(isOutdated ? [messages.optionsChanged] : []));
  };
  const { startButton, stopButton } = createTask(messages.start, async (signal) => {
    if (!form.validate()) return;
    const options = form.read();
    auditedOptions = JSON.stringify(options);
    update();
    await runAudit(options, signal, state);
    state.meter.host.hidden = true;
    startButton.textContent = messages.runAgain;
  });
  // The file that a reader can forge is outside this element.
  followControls(document.body, update);
  const notice = element("p", "soft notice", messages.downloadNotice(undefined, form.databaseSize));
  void fetchSiteSize(base).then((bytes) => {
    if (bytes === undefined) return;
    const size = formatMegabytes(bytes);
    setContent(notice, messages.downloadNotice(size, form.databaseSize));
  });
  setContent(
    host,
    buttonRow(startButton, stopButton, state.meter.host),
    state.status,
    state.problemsArea,
    outdatedNotice,
    notice,
    form.host,
    state.resultsArea,
  );
});

type AuditState = {
  /** The absolute URL of the site, with a trailing slash. */
  readonly base: string;
  /** The titles of the runs, by id. */
  readonly titles: Readonly<Record<string, string>>;
  /** The workers of the runs from `receipts add`, by id. The manifest names those of the others. */
  readonly workers: Readonly<Record<string, string>>;
  readonly status: HTMLElement;
  readonly meter: ReturnType<typeof createProgressMeter>;
  /** Directly below the verdict, in `status`. */
  readonly problemsArea: HTMLElement;
  readonly resultsArea: HTMLElement;
};

/** Runs the audit and shows its report. */
async function runAudit(
  options: BrowserAuditOptions,
  signal: AbortSignal,
  state: AuditState,
): Promise<void> {
  const { base, titles, status, meter, problemsArea, resultsArea } = state;
  setContent(problemsArea);
  setContent(resultsArea);
  const insecureMessage = getInsecureContextMessage();
  showStatus(status, insecureMessage ?? messages.starting);
  if (insecureMessage !== undefined) return;
  meter.show(0, 0, messages.startingProgress);
  const { run, end } = createCommandRunner();
  try {
    const module = withWorkers(await loadAudit(base), state.workers);
    const results = createAuditTable(titles);
    const auditResult = await runBrowserAudit(options, {
      module,
      base,
      signal,
      limitMilliseconds,
      run,
      onManifest(manifestRuns, groups) {
        setContent(resultsArea, results.start(manifestRuns, groups));
        showStatus(status, messages.readingFiles);
      },
      onProgress: (kind, done, total) => meter.show(done, total, messages[kind](done, total)),
      onPause: () => showStatus(status, messages.rateLimited),
      onFiles(files) {
        results.showFiles(files);
        setContent(problemsArea, explainFiles(files));
      },
      onRun(manifestRun, verdict) {
        results.showRun(manifestRun, verdict);
        // The verdict explains the runs that the reader has stopped.
        if (!signal.aborted || verdict.mark !== "unknown")
          problemsArea.append(...explainRun(manifestRun, verdict));
      },
      onPartialResult: (result) => showPartialResult(status, result),
    });
    const { tampered } = options;
    const tamperNotes = tampered
      ? [tamperMessages[pageLanguage].changedByReader(tampered.name)]
      : [];
    if ("differences" in auditResult) return showInterruption(state, auditResult, tamperNotes);
    const { manifestRuns, report } = auditResult;
    if (manifestRuns.length === 0 && report.problems.length > 0)
      return showUnreadableManifest(state, report);
    const { mark, reasons } = summarizeAudit(auditResult, signal.aborted, messages);
    const label = signal.aborted && mark !== "bad" ? messages.unfinished : messages.results[mark];
    const text = [...reasons, ...tamperNotes].join(messages.sentenceSeparator);
    setContent(status, verdictLine(mark, label, text));
    resultsArea.append(...createReportFooter(auditResult, module));
  } catch (error) {
    if (signal.aborted) return showInterruption(state, { differences: [] }, []);
    setContent(
      status,
      verdictLine(
        "unknown",
        messages.marks.unknown,
        messages.programLoadFailed(getErrorMessage(error)),
      ),
    );
  } finally {
    end();
  }
}

/** Says only that the manifest cannot be read, because nothing else can be checked without it. */
function showUnreadableManifest(
  { status, problemsArea, resultsArea }: AuditState,
  report: AuditReport,
): void {
  const mark = report.status === 1 ? "bad" : "unknown";
  setContent(status, verdictLine(mark, messages.results[mark], messages.manifestUnreadable));
  setContent(problemsArea, report.problems.map(createProblemLine));
  setContent(resultsArea);
}

/** Says that the audit was stopped. A difference that it had already found still fails it. */
function showInterruption(
  { status, problemsArea, resultsArea }: AuditState,
  { differences }: InterruptedAudit,
  tamperNotes: readonly string[],
): void {
  const reasons = [messages.stopped, messages.fileProblems(differences.length), ...tamperNotes];
  setContent(
    status,
    differences.length === 0
      ? verdictLine("unknown", messages.unfinished, messages.stopped)
      : verdictLine("bad", messages.results.bad, reasons.join(messages.sentenceSeparator)),
  );
  setContent(problemsArea, differences.map(createProblemLine));
  setContent(resultsArea);
}

/** Shows what is known while the runs are repeated. Unchanged text is kept, or a screen reader would repeat it. */
function showPartialResult(status: HTMLElement, result: BrowserAuditResult): void {
  const { mark, reasons } = summarizeUnfinishedAudit(result, messages);
  const label = mark === "bad" ? messages.results.bad : messages.unfinished;
  const content = verdictLine(mark, label, reasons.join(messages.sentenceSeparator));
  if (content.textContent !== status.textContent) setContent(status, content);
}

/** Creates the editor for the inputs of the runs that this page can repeat. */
function createSourceEditor({ base, workers }: AuditState): InputEditor {
  const signal = new AbortController().signal;
  const readText = async (name: string) => {
    const { addressPlace: openPublishedSite } = await loadAudit(base);
    const bytes = await openPublishedSite(base, signal).read(name);
    if (bytes === undefined) throw new Error(`${name} is missing`);
    return new TextDecoder().decode(bytes);
  };
  const listInputs = async () => {
    const { manifestRows: parseManifestRuns } = withWorkers(await loadAudit(base), workers);
    const manifest = new TextEncoder().encode(await readText("deploy-manifest.json"));
    const manifestRuns = parseManifestRuns(manifest).filter(
      (manifestRun) => getUnavailableVerdict(manifestRun, true) === undefined,
    );
    // A manifest lists the input files of a run under the key `materials`.
    return [
      ...new Set(manifestRuns.flatMap(({ materials }) => materials.map(({ name }) => name))),
    ].sort();
  };
  return createInputEditor(listInputs, (path) => readText(`sources/${path}`));
}

/** Imports the published audit program, which has the same bytes as the downloadable `audit.mjs`. */
async function loadAudit(base: string): Promise<AuditModule> {
  const url = `${base}audit.js`;
  return import(/* @vite-ignore */ url);
}

function withWorkers(module: AuditModule, workers: AuditState["workers"]): AuditModule {
  const addWorker = (run: AuditedRun): AuditedRun => {
    const worker = Object.hasOwn(workers, run.id) ? workers[run.id] : undefined;
    return worker === undefined ? run : { ...run, worker };
  };
  return { ...module, manifestRows: (bytes) => module.manifestRows(bytes).map(addWorker) };
}
