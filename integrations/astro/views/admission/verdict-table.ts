import type { Admission, AdmissionOperation } from "@receipts/formats/solver/admission.ts";
import {
  createVerdictBadge,
  element,
  type Markup,
  type MarkupElement,
  withSources,
} from "@receipts/markup/markup.ts";
import { type RichText, renderRichText } from "@receipts/markup/rich-text.ts";
import { columnHead, scrollable, table } from "@receipts/markup/table.ts";
import { lookUp } from "../names.ts";
import { viewScroll } from "../view-scroll.ts";
import { estimateWidth } from "./band-frame.ts";
import type { AdmissionText } from "./english.ts";
import { buildOperationTable, type TabulatedBatch } from "./operation-table.ts";

type DecidedBatch = TabulatedBatch & Pick<Admission, "replay">;
type Row = ReturnType<typeof buildOperationTable>["rows"][number];

/** A table that is wider than a column of text, or than a phone, has its cells below each operation's verdict there. */
const stackingClasses = [
  { widthMin: 620, name: "stacks-always" },
  { widthMin: 330, name: "stacks-on-phone" },
];

/** Renders the operations in arrival order. Below each operation that was not admitted, a row gives the reason. */
export function renderVerdictTable(
  admission: DecidedBatch,
  messages: AdmissionText,
  getAnchor: (id: string) => string | undefined,
): Markup {
  const { columns, rows } = buildOperationTable(admission);
  const headings = columns.map(({ name }) =>
    lookUp(messages.fields, messages.translateName(name)).replace(/^./u, (it) => it.toUpperCase()),
  );
  const fields = columns.map(({ numeric }, index) =>
    element("th", { scope: "col", class: numeric && "number" }, headings[index]),
  );
  const width = estimateTableWidth([
    [[messages.operation], ...headings.map((heading) => [heading]), [messages.verdict]],
    ...rows.map(({ operation: { id, verdict }, cells }) => [
      [id],
      ...cells,
      [`* ${messages.verdicts[verdict]}`],
    ]),
  ]);
  const stacking = stackingClasses.find(({ widthMin }) => width >= widthMin)?.name;
  const renderRow = ({ operation, cells }: Row, position: number): Markup => {
    const { id, verdict } = operation;
    const values = cells.map((lines, index) => {
      const { name, numeric = false } = columns[index] ?? {};
      const hasLabel = stacking !== undefined && name !== "effects";
      return element(
        "td",
        { class: numeric && "number", "data-column": hasLabel && headings[index] },
        name === "effects" ? lines.map((line) => element("div", {}, line)) : lines,
      );
    });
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
    table({
      class: ["receipts-view verdicts", stacking].filter(Boolean).join(" "),
      label,
      head,
      rows: rows.map(renderRow),
    }),
    viewScroll,
  );
}

/** Estimates the pixels that a table needs to break no line of its cells. */
function estimateTableWidth(rows: readonly Row["cells"][]): number {
  const widths: number[] = [];
  for (const cells of rows)
    for (const [index, lines] of cells.entries())
      for (const line of lines)
        widths[index] = Math.max(widths[index] ?? 0, estimateWidth(line, 8));
  return widths.reduce((sum, width) => sum + 16 + width, -16);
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
