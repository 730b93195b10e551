import type { Admission, AdmissionOperation } from "@receipts/formats/solver/admission.ts";
import {
  createVerdictBadge,
  element,
  type Markup,
  type MarkupElement,
  withSources,
} from "../markup.ts";
import { lookUp } from "../names.ts";
import { type RichText, renderRichText } from "../rich-text.ts";
import { columnHead, scrollable, table, viewScroll } from "../table.ts";
import type { AdmissionText } from "./english.ts";
import { buildOperationTable } from "./operation-table.ts";

type DecidedBatch = Pick<Admission, "operations" | "replay" | "scale">;
type Row = ReturnType<typeof buildOperationTable>["rows"][number];

/** Renders the operations in arrival order. Below each operation that was not admitted, a row gives the reason. */
export function renderVerdictTable(
  admission: DecidedBatch,
  messages: AdmissionText,
  getAnchor: (id: string) => string | undefined,
): Markup {
  const { columns, rows } = buildOperationTable(admission);
  const fields = columns.map(({ name, numeric }) =>
    element(
      "th",
      { scope: "col", class: numeric && "number" },
      lookUp(messages.fields, messages.translateName(name)),
    ),
  );
  const renderRow = ({ operation, cells }: Row, position: number): Markup => {
    const { id, verdict } = operation;
    const values = cells.map((cell, index) =>
      element("td", { class: columns[index]?.numeric === true && "number" }, cell),
    );
    const reasons = explain(operation, admission, messages);
    return [
      element(
        "tr",
        { id: getAnchor(id), class: reasons.length > 0 && "has-reason" },
        element("th", { scope: "row" }, element("code", {}, id)),
        values,
        element("td", {}, createVerdictBadge(verdict, messages.verdicts[verdict])),
      ),
      reasons.length > 0 && renderReasonRow(reasons, columns.length),
    ]
      .filter((row) => row !== false)
      .map((row) => withSources(row, `/operations/${position}`));
  };
  const head = [columnHead(messages.operation), fields, columnHead(messages.verdict)];
  const label = messages.table;
  return scrollable(
    label,
    table({ class: "receipts-view verdicts", label, head, rows: rows.map(renderRow) }),
    viewScroll,
  );
}

function explain(
  operation: AdmissionOperation,
  admission: DecidedBatch,
  messages: AdmissionText,
): readonly RichText[] {
  if (operation.verdict === "admitted") return [];
  return operation.verdict === "deferred"
    ? [messages.summarizeDeferral(operation, admission.scale)]
    : messages.explainUndecided(operation, admission);
}

function renderReasonRow(reasons: readonly RichText[], width: number): MarkupElement {
  const paragraphs = reasons.map((reason) => element("p", {}, renderRichText(reason)));
  return element(
    "tr",
    { class: "reason" },
    element("td", { colspan: width + 2 }, element("div", { class: "why" }, paragraphs)),
  );
}
