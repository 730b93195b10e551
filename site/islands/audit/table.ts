import { createVerdictBadge } from "@receipts/markup/markup.ts";
import { columnHead, scrollAttributes, table } from "@receipts/markup/table.ts";
import { auditMessages } from "../../i18n/en/audit.ts";
import { runLink } from "../../i18n/links.ts";
import { pageLanguage, queryRequired } from "../widget/define.ts";
import { type Content, element, setContent } from "../widget/elements.ts";
import type { AuditedRun } from "./audit-module.ts";
import {
  type FileGroup,
  getRunKey,
  isSkipped,
  type RerunVerdict,
  type ServedFilesResult,
} from "./verdicts.ts";

const messages = auditMessages[pageLanguage];

/** Creates a folded table with a row for each group of files and each run. The caller fills it in as results arrive. */
export function createAuditTable(titles: Readonly<Record<string, string>>) {
  const fold = element("details", "fold", element("summary", "", messages.showTable));
  const cells = new Map<string, Readonly<Record<"files" | "run", HTMLElement>>>();
  const addRow = (key: string, name: Content, runText: string) => {
    const [files, run] = [element("td", "", messages.waiting), element("td", "", runText)];
    const row = element(
      "tr",
      { "data-row": key },
      element("th", { scope: "row" }, name),
      files,
      run,
    );
    cells.set(key, { files, run });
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
      for (const [key, { mark: verdict, readCount }] of files) {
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
