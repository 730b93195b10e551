import type { Admission } from "@receipts/formats/solver/admission.ts";
import { buildOperationTable } from "../data/operation-table.ts";
import type { AdmissionMessages } from "../i18n/en/admission.ts";
import {
  createVerdictBadge,
  element,
  type Markup,
  type MarkupElement,
  withSources,
} from "../markup/markup.ts";
import { renderRichText } from "./rich-text.ts";
import { columnHead, scrollable, table } from "./table.ts";

type DecidedBatch = Pick<Admission, "operations" | "replay" | "scale">;
type Row = ReturnType<typeof buildOperationTable>["rows"][number];

/** Renders the operations in arrival order. Below each operation that was not admitted, a row gives the reason. */
export function renderVerdictTable(
  admission: DecidedBatch,
  messages: AdmissionMessages,
  getAnchor: (id: string) => string | undefined,
): Markup {
  const { columns, rows } = buildOperationTable(admission);
  const headings: Readonly<Record<string, string>> = messages.fields;
  const fields = columns.map(({ name, numeric }) =>
    element("th", { scope: "col", class: numeric && "number" }, headings[name] ?? name),
  );
  const renderRow = ({ operation, cells }: Row, position: number): Markup => {
    const { id, verdict } = operation;
    const values = cells.map((cell, index) =>
      element("td", { class: columns[index]?.numeric === true && "number" }, cell),
    );
    const reasons =
      operation.verdict === "deferred"
        ? [messages.summarizeDeferral(operation, admission.scale)]
        : messages.explainVerdict(operation, admission);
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
  return scrollable(label, table({ class: "verdicts", label, head, rows: rows.map(renderRow) }));
}

/**
 * Explains, for each key whose limit deferred an operation, which initial value it would need for every order to be
 * safe.
 */
export function renderIndependenceHints(
  admission: Pick<Admission, "keys">,
  messages: AdmissionMessages,
): MarkupElement | undefined {
  const paragraphs = messages
    .independence(admission)
    .map((hint) =>
      withSources(
        element("p", {}, renderRichText(hint)),
        "/keys/*/independentIff",
        "/keys/*/initial",
      ),
    );
  return paragraphs.length === 0 ? undefined : element("div", { class: "why" }, paragraphs);
}

function renderReasonRow(
  reasons: ReturnType<AdmissionMessages["explainVerdict"]>,
  width: number,
): MarkupElement {
  const paragraphs = reasons.map((reason) => element("p", {}, renderRichText(reason)));
  return element(
    "tr",
    { class: "reason" },
    element("td", { colspan: width + 2 }, element("div", { class: "why" }, paragraphs)),
  );
}
