import { auditWords } from "../../i18n/audit-words.ts";
import { runLink } from "../../i18n/links.ts";
import { mark } from "../../markup/markup.ts";
import { columnHead, scrollAttributes, table } from "../../views/table.ts";
import { resultLines } from "../rerun/rerun-lines.ts";
import { planOf } from "../rerun/rerun-plan.ts";
import { pageLanguage, partOf } from "../widget/define.ts";
import { type Content, element, fill, line } from "../widget/elements.ts";
import type { AuditProblem, ManifestRow } from "./audit-module.ts";
import { type FileGroup, isSkipped, type RunVerdict, type ServedFiles } from "./rows.ts";

const words = auditWords[pageLanguage];

/** Creates a table with a row for each group of files and each run. The caller fills it in as results arrive. */
export function auditTable(titles: Readonly<Record<string, string>>) {
  const cells = new Map<string, Readonly<Record<"why" | "files" | "run", HTMLElement>>>();
  const addRow = (key: string, name: Content, runText: string) => {
    const why = element("div", "why");
    const [files, run] = [element("td", "", words.waiting), element("td", "", runText)];
    cells.set(key, { why, files, run });
    const head = element("th", { scope: "row" }, name, why);
    return element("tr", { "data-row": key }, head, files, run);
  };
  return {
    start: (rows: readonly ManifestRow[], groups: readonly FileGroup[]) =>
      framed([
        groups.map((group) => addRow(group, words.groups[group], words.noRun)),
        rows.map(({ id }) => addRow(id, runName(id, titles[id]), words.waiting)),
      ]),
    showFiles(files: ReadonlyMap<string, ServedFiles>): void {
      for (const [key, { mark: verdict, read, problems }] of files) {
        const to = cells.get(key);
        if (to === undefined) continue;
        fill(to.files, mark(verdict, words.marks[verdict]), ` ${words.files(read)}`);
        to.why.append(...problems.map(problemLine));
      }
    },
    showRun(run: ManifestRow, verdict: RunVerdict): void {
      const to = cells.get(run.id);
      if (to === undefined) return;
      fill(
        to.run,
        mark(verdict.mark, isSkipped(verdict) ? words.skipped : words.marks[verdict.mark]),
      );
      if ("needs" in verdict) to.run.append(element("span", "needs", words.needs[verdict.needs]));
      to.why.append(...reasons(run, verdict).map(line));
    },
  };
}

function framed(rows: Content): HTMLElement {
  const head = [words.what, words.served, words.repeated].map(columnHead);
  const empty = table({ class: "runs checked", caption: words.caption, head, rows: [] });
  const frame = element("div", scrollAttributes(words.caption, "scroll wide"), empty);
  fill(partOf(frame, "tbody"), rows);
  return frame;
}

function runName(id: string, title = id): HTMLElement {
  const link = element("a", { href: runLink(pageLanguage, id) }, title);
  return element("div", "", link, element("br", ""), element("code", "", id));
}

function problemLine({ kind, name, sentence }: AuditProblem): HTMLElement {
  const kinds: Readonly<Record<string, string>> = words.kinds;
  const what = element("b", "", `${kinds[kind] ?? kind}: ${name}`);
  return line([what, " ", element("span", { lang: "en" }, sentence)]);
}

function reasons(run: ManifestRow, verdict: RunVerdict): readonly Content[] {
  if (verdict.mark === "good" || verdict.mark === "unavailable") return [];
  if (verdict.mark === "unknown" && verdict.otherInputs.length > 0) {
    return [words.otherInputs(verdict.otherInputs.join(", "))];
  }
  const edits =
    verdict.mark === "edited"
      ? [words.editedBy(verdict.path), ...(verdict.isSame ? [words.editedSame] : [])]
      : [];
  const lines = resultLines(planOf(run, ""), verdict.result).filter((it) => it.verdict !== "good");
  return [...edits, ...lines.map(({ content }) => content)];
}
