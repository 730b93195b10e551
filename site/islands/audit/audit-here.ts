import { auditWords } from "../../i18n/audit-words.ts";
import { forgeWords } from "../../i18n/forge-words.ts";
import { seriesOfRuns } from "../rerun/run-in-worker.ts";
import { defineWidget, pageLanguage } from "../widget/define.ts";
import {
  button,
  buttonRow,
  element,
  fill,
  say,
  statusArea,
  verdictLine,
} from "../widget/elements.ts";
import { messageOf } from "../widget/failure.ts";
import { insecureReason } from "../widget/secure-origin.ts";
import { createTask, progressMeter } from "../widget/task.ts";
import type { AuditModule } from "./audit-module.ts";
import { type CheckOptions, checkAll } from "./check.ts";
import { optionsForm } from "./options-form.ts";
import { type EditField, editField } from "./own-edit.ts";
import { reportParts } from "./report-parts.ts";
import { isSkipped, unavailableBecause } from "./rows.ts";
import { summaryOf } from "./summary.ts";
import { auditTable } from "./table.ts";

const words = auditWords[pageLanguage];

/** The time limit of each rerun. */
const limitMilliseconds = 120_000;

/**
 * `<audit-here data-base="…" data-titles="…">` checks every published file and repeats every run that a
 * browser can repeat.
 */
defineWidget("audit-here", (host) => {
  const base = new URL(host.dataset["base"] ?? "/", location.href).href;
  const state: AuditState = {
    base,
    titles: JSON.parse(host.dataset["titles"] ?? "{}"),
    status: statusArea(),
    meter: progressMeter(),
    found: element("div", "found"),
  };
  const form = optionsForm(sourceEditor(base));
  const { go, stop, run } = createTask(words.go, async (stopped) => {
    const options = form.read();
    if (options === undefined) return;
    offer.hidden = true;
    const hasSkipped = await check(options, stopped, state);
    offer.hidden = !hasSkipped;
    state.meter.host.hidden = true;
    go.textContent = words.again;
  });
  const offer = button(
    words.runSkipped(form.databaseSize),
    { class: "skipped", hidden: true },
    () => {
      form.includeDatabase();
      go.focus();
      void run();
    },
  );
  const notice = element("p", "soft", words.expect);
  fill(
    host,
    buttonRow(go, stop),
    notice,
    state.meter.host,
    state.status,
    offer,
    form.host,
    state.found,
  );
});

type AuditState = {
  /** The absolute address of the site, ending in a slash. */
  readonly base: string;
  /** The titles of the runs, by id. */
  readonly titles: Readonly<Record<string, string>>;
  readonly status: HTMLElement;
  readonly meter: ReturnType<typeof progressMeter>;
  readonly found: HTMLElement;
};

/** Runs the audit and shows its report. Returns whether it skipped runs that need the database. */
async function check(
  options: CheckOptions,
  stopped: AbortSignal,
  state: AuditState,
): Promise<boolean> {
  const { base, titles, status, meter, found } = state;
  fill(found);
  const refused = insecureReason();
  say(status, refused ?? words.starting);
  if (refused !== undefined) return false;
  const { run, end } = seriesOfRuns();
  try {
    const module = await loadAudit(base);
    const results = auditTable(titles);
    const checked = await checkAll(options, {
      module,
      base,
      stopped,
      limitMilliseconds,
      run,
      onRows(rows, groups) {
        fill(found, results.start(rows, groups));
        say(status, words.readingFiles);
      },
      onProgress: (kind, done, total) => meter.show(done, total, words[kind](done, total)),
      onFiles(files) {
        results.showFiles(files);
        say(status, words.running);
      },
      onRun: results.showRun,
    });
    const { mark, sentences } = summaryOf(checked, stopped.aborted, words);
    const { forged } = options;
    const byReader = forged ? [forgeWords[pageLanguage].thatWasYou(forged.name)] : [];
    const text = [words.done(mark), ...sentences, ...byReader].join(words.betweenSentences);
    fill(status, verdictLine(mark, words.marks[mark], text));
    found.append(...reportParts(checked, module));
    return [...checked.runs.values()].some(isSkipped);
  } catch (problem) {
    fill(status, verdictLine("unknown", words.marks.unknown, words.noProgram(messageOf(problem))));
    return false;
  } finally {
    end();
  }
}

/** Creates the editor for the inputs of the runs that this page can repeat. */
function sourceEditor(base: string): EditField {
  const stopped = new AbortController().signal;
  const textOf = async (name: string) => {
    const { addressPlace } = await loadAudit(base);
    const bytes = await addressPlace(base, stopped).read(name);
    if (bytes === undefined) throw new Error(`${name} is missing`);
    return new TextDecoder().decode(bytes);
  };
  const list = async () => {
    const { manifestRows } = await loadAudit(base);
    const manifest = new TextEncoder().encode(await textOf("deploy-manifest.json"));
    const rows = manifestRows(manifest).filter(
      (row) => unavailableBecause(row, false) === undefined,
    );
    return [...new Set(rows.flatMap(({ materials }) => materials.map(({ name }) => name)))].sort();
  };
  return editField(list, (path) => textOf(`sources/${path}`));
}

/** Imports the published audit program, which has the same bytes as the downloadable `audit.mjs`. */
async function loadAudit(base: string): Promise<AuditModule> {
  const address = `${base}audit.js`;
  return import(/* @vite-ignore */ address);
}
