import type { Admission } from "@receipts/formats/solver/admission.ts";
import { operationTable } from "../data/operation-table.ts";
import type { AdmissionWords } from "../i18n/admission-words.ts";
import { element, type Markup, type MarkupElement, mark } from "../markup/markup.ts";
import { sentence } from "./sentence.ts";
import { columnHead, scrollable, table } from "./table.ts";

type Decided = Pick<Admission, "operations" | "replay">;
type Row = ReturnType<typeof operationTable>["rows"][number];

/** Renders the operations in arrival order, with the reasons below each one that was not admitted. */
export function verdictTable(
  admission: Decided,
  words: AdmissionWords,
  anchor: (id: string) => string | undefined,
): Markup {
  const { columns, rows } = operationTable(admission);
  const headings: Readonly<Record<string, string>> = words.fields;
  const fields = columns.map(({ name, numeric }) =>
    element("th", { scope: "col", class: numeric && "number" }, headings[name] ?? name),
  );
  const bodyRow = ({ operation, cells }: Row): Markup => {
    const { id, verdict } = operation;
    const values = cells.map((cell, at) =>
      element("td", { class: columns[at]?.numeric === true && "number" }, cell),
    );
    const reasons = words.why(operation, admission);
    return [
      element(
        "tr",
        { id: anchor(id), class: reasons.length > 0 && "has-reason" },
        element("th", { scope: "row" }, element("code", {}, id)),
        values,
        element("td", {}, mark(verdict, words.verdicts[verdict])),
      ),
      reasons.length > 0 && reasonRow(reasons, columns.length),
    ].filter((row) => row !== false);
  };
  const head = [columnHead(words.operation), fields, columnHead(words.verdict)];
  const label = words.table;
  return scrollable(label, table({ class: "verdicts", label, head, rows: rows.map(bodyRow) }));
}

/** Explains which initial value each limiting key would need for every order to be safe. */
export function independence(
  admission: Pick<Admission, "keys">,
  words: AdmissionWords,
): MarkupElement | undefined {
  const said = words.independence(admission).map((each) => element("p", {}, sentence(each)));
  return said.length === 0 ? undefined : element("div", { class: "why" }, said);
}

function reasonRow(reasons: ReturnType<AdmissionWords["why"]>, width: number): MarkupElement {
  const paragraphs = reasons.map((reason) => element("p", {}, sentence(reason)));
  return element(
    "tr",
    { class: "reason" },
    element("td", { colspan: width + 2 }, element("div", { class: "why" }, paragraphs)),
  );
}
