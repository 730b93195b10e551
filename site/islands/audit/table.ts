import { createVerdictBadge } from "@receipts/markup/markup.ts";
import { columnHead, scrollAttributes, table } from "@receipts/markup/table.ts";
import type { Problem } from "receipts/audit/standalone/index.ts";
import { auditMessages } from "../../i18n/en/audit.ts";
import { runLink } from "../../i18n/links.ts";
import { createRerunPlan } from "../rerun/rerun-plan.ts";
import { describeRerunResult } from "../rerun/result-lines.ts";
import { pageLanguage, queryRequired } from "../widget/define.ts";
import { type Content, element, line, setContent } from "../widget/elements.ts";
import type { AuditedRun } from "./audit-module.ts";
import {
  type FileGroup,
  getRunKey,
  isSkipped,
  type RerunVerdict,
  type ServedFilesResult,
} from "./verdicts.ts";

const messages = auditMessages[pageLanguage];

/**
 * Creates a folded table with a row for each group of files and each run. The caller fills it in as results arrive.
 * It unfolds when a row has something to explain, unless `signal` shows that the reader stopped the audit.
 */
export function createAuditTable(titles: Readonly<Record<string, string>>, signal: AbortSignal) {
  const fold = element("details", "fold", element("summary", "", messages.showTable));
  // The reasons have a row of their own, because the first column is narrow on a phone.
  const addReasons = (key: string, reasons: readonly HTMLElement[]) => {
    const { row, reasonsRow } = cells.get(key) ?? {};
    if (reasonsRow === undefined || reasons.length === 0) return;
    queryRequired(reasonsRow, "td").append(...reasons);
    row?.after(reasonsRow);
    if (!signal.aborted) fold.open = true;
  };
  const cells = new Map<
    string,
    Readonly<Record<"row" | "reasonsRow" | "files" | "run", HTMLElement>>
  >();
  const addRow = (key: string, name: Content, runText: string) => {
    const [files, run] = [element("td", "", messages.waiting), element("td", "", runText)];
    const row = element(
      "tr",
      { "data-row": key },
      element("th", { scope: "row" }, name),
      files,
      run,
    );
    const reasonsRow = element("tr", { "data-reasons": key }, element("td", { colspan: 3 }));
    cells.set(key, { row, reasonsRow, files, run });
    return row;
  };
  return {
    start(runs: readonly AuditedRun[], groups: readonly FileGroup[]): HTMLElement {
      const rows = [
        groups.map((group) => addRow(group, messages.groups[group], messages.noRun)),
        runs.map(({ id }) =>
          addRow(getRunKey(id), createRunLabel(id, titles[id]), messages.waiting),
        ),
      ];
      fold.append(createScrollableTable(rows));
      return fold;
    },
    showFiles(files: ReadonlyMap<string, ServedFilesResult>): void {
      for (const [key, { mark: verdict, readCount, problems }] of files) {
        const rowCells = cells.get(key);
        if (rowCells === undefined) continue;
        setContent(
          rowCells.files,
          createVerdictBadge(
            verdict,
            verdict === "good" ? messages.filesMatch : messages.marks[verdict],
          ),
          ` ${messages.files(readCount)}`,
        );
        addReasons(key, problems.map(createProblemLine));
      }
    },
    showRun(run: AuditedRun, verdict: RerunVerdict): void {
      const rowCells = cells.get(getRunKey(run.id));
      if (rowCells === undefined) return;
      setContent(
        rowCells.run,
        createVerdictBadge(
          verdict.mark,
          isSkipped(verdict) ? messages.skipped : messages.marks[verdict.mark],
        ),
      );
      if ("needs" in verdict)
        rowCells.run.append(element("span", "needs", messages.needs[verdict.needs]));
      addReasons(getRunKey(run.id), getReasons(run, verdict).map(line));
    },
  };
}

function createScrollableTable(rows: Content): HTMLElement {
  const head = [messages.itemColumn, messages.publishedColumn, messages.rerunColumn].map(
    columnHead,
  );
  const emptyTable = table({ class: "runs checked", caption: messages.caption, head, rows: [] });
  const frame = element("div", scrollAttributes(messages.caption, "scroll wide"), emptyTable);
  setContent(queryRequired(frame, "tbody"), rows);
  return frame;
}

function createRunLabel(id: string, title = id): HTMLElement {
  const link = element("a", { href: runLink(pageLanguage, id) }, title);
  return element("div", "", link, element("br", ""), element("code", "", id));
}

/** Creates the line that names a file and its problem. */
export function createProblemLine({ kind, name, sentence: englishMessage }: Problem): HTMLElement {
  const kinds: Readonly<Record<string, string>> = messages.problemLabels;
  const heading = element("b", "", `${kinds[kind] ?? kind}: ${name}`);
  return line([heading, " ", element("span", { lang: "en" }, englishMessage)]);
}

function getReasons(run: AuditedRun, verdict: RerunVerdict): readonly Content[] {
  if (verdict.mark === "good" || verdict.mark === "unavailable") return [];
  if (verdict.mark === "unknown" && verdict.mismatchedInputs.length > 0) {
    return [messages.inputsDiffer(verdict.mismatchedInputs.join(", "))];
  }
  const edits =
    verdict.mark === "edited"
      ? [
          messages.editedNotice(verdict.path),
          ...(verdict.isSame ? [messages.editedOutputIdentical] : []),
        ]
      : [];
  const lines = describeRerunResult(createRerunPlan(run, ""), verdict.result).filter(
    (entry) => entry.verdict !== "good",
  );
  return [...edits, ...lines.map(({ content }) => content)];
}
