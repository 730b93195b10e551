import type { CellValue } from "@receipts/formats/solver/interleaving.ts";
import type {
  LaneMark,
  LaneValue,
  ScheduleLanes,
} from "@receipts/formats/solver/interleaving-lanes.ts";
import { element, type Markup, type MarkupElement } from "@receipts/markup/markup.ts";
import { row } from "@receipts/markup/table.ts";
import type { InterleavingMessages } from "../i18n/en/interleaving.ts";
import { formatCellValue } from "./value-text.ts";

/**
 * Another execution of the same schedule. `matchesModel` records, for each step, whether the values of the shared
 * cells matched those in the model.
 */
export type ComparisonLane = {
  readonly name: string;
  readonly matchesModel: readonly (boolean | undefined)[];
};

export type LanesDiagramOptions = {
  readonly messages: InterleavingMessages;
  /** A description of each step. */
  readonly stepDescriptions: readonly string[];
  readonly comparisons: readonly ComparisonLane[];
  /** The indexes of the steps after which an invariant is violated. */
  readonly violatingSteps: ReadonlySet<number>;
};

/** With more steps than this, the labels do not fit side by side. */
const horizontalStepsMax = 8;

/**
 * Renders a schedule with a lane for each operation, and a box for each step that shows what it reads or changes. Time
 * runs to the right on a wide screen, and downwards on a phone. The style sheet shows one of the two layouts.
 */
export function renderLanesDiagram(
  lanes: ScheduleLanes,
  options: LanesDiagramOptions,
): MarkupElement {
  const stepCount = lanes.states.length - 1;
  const horizontal =
    stepCount > horizontalStepsMax ? undefined : renderHorizontal(lanes, options, stepCount);
  return element(
    "div",
    {
      class: "turns",
      role: "img",
      "aria-label": `${options.messages.lanes}. ${options.stepDescriptions.join(" ")}`,
    },
    horizontal && element("div", { class: "only-wide" }, horizontal),
    element(
      "div",
      horizontal === undefined ? {} : { class: "only-narrow" },
      renderVertical(lanes, options, stepCount),
    ),
  );
}

function renderHorizontal(
  lanes: ScheduleLanes,
  options: LanesDiagramOptions,
  stepCount: number,
): MarkupElement {
  const columns = Array.from({ length: stepCount }, (_, column) => column);
  return element(
    "table",
    {},
    row(
      element("td", {}),
      columns.map((column) => renderStepNumber(options, column)),
    ),
    lanes.lanes.map(({ operation, marks }) =>
      row(
        element("th", {}, options.messages.translateName(operation)),
        columns.map((column) => renderStepCell(lanes, options, { column, marks })),
      ),
    ),
    options.comparisons.map(({ name, matchesModel }) =>
      row(
        element("th", {}, name),
        columns.map((column) => renderComparisonCell(column, matchesModel[column])),
      ),
    ),
  );
}

function renderVertical(
  lanes: ScheduleLanes,
  options: LanesDiagramOptions,
  stepCount: number,
): MarkupElement {
  const names = [
    ...lanes.lanes.map(({ operation }) => options.messages.translateName(operation)),
    ...options.comparisons.map(({ name }) => name),
  ];
  return element(
    "table",
    { class: "down" },
    row(
      element("td", {}),
      names.map((name) => element("th", {}, name)),
    ),
    Array.from({ length: stepCount }, (_, column) =>
      row(
        renderStepNumber(options, column),
        lanes.lanes.map(({ marks }) => renderStepCell(lanes, options, { column, marks })),
        options.comparisons.map(({ matchesModel }) =>
          renderComparisonCell(column, matchesModel[column]),
        ),
      ),
    ),
  );
}

function renderStepNumber({ violatingSteps }: LanesDiagramOptions, column: number): MarkupElement {
  const kind = violatingSteps.has(column) ? "column breaks" : "column";
  return element("th", { class: kind, "data-column": column + 1 }, String(column + 1));
}

type LaneCell = { readonly column: number; readonly marks: readonly LaneMark[] };

function renderStepCell(
  { states }: ScheduleLanes,
  { messages, violatingSteps }: LanesDiagramOptions,
  { column, marks }: LaneCell,
): MarkupElement {
  const mark = marks.find((candidate) => candidate.column === column);
  const box =
    mark &&
    renderStepBox(mark, states[column] ?? [], {
      messages,
      isViolation: violatingSteps.has(column),
    });
  return element("td", { "data-column": column + 1 }, box);
}

function renderStepBox(
  mark: LaneMark,
  before: readonly LaneValue[],
  {
    messages,
    isViolation,
  }: { readonly messages: InterleavingMessages; readonly isViolation: boolean },
): MarkupElement {
  if (mark.kind === "waits") return element("span", { class: "box waits" }, messages.box.waits);
  const changes = mark.writes.flatMap((entry) => describeWrite(entry, before, messages));
  const kind = `${changes.length > 0 ? " writes" : ""}${isViolation ? " breaks" : ""}`;
  const readDescriptions = mark.reads.map(({ cell, value }) =>
    messages.box.reads(cell, formatCellValue(value)),
  );
  const lines = changes.length > 0 ? changes : readDescriptions;
  return element(
    "span",
    { class: `box${kind}` },
    lines.length > 0 ? lines.map((line) => element("span", {}, line)) : messages.noSharedState,
  );
}

/** Describes a write: the items added to and removed from a list, or else the old and new value. */
function describeWrite(
  { cell, value }: CellValue,
  before: readonly CellValue[],
  { box }: InterleavingMessages,
): readonly string[] {
  const oldValue = before.find((entry) => entry.cell === cell)?.value;
  if (JSON.stringify(oldValue) === JSON.stringify(value)) return [];
  if (!Array.isArray(value) || !Array.isArray(oldValue)) {
    return [
      box.changes(
        cell,
        oldValue === undefined ? "" : formatCellValue(oldValue),
        formatCellValue(value),
      ),
    ];
  }
  const added = listMissingItems(oldValue, value);
  const removed = listMissingItems(value, oldValue);
  return [
    ...(added === "" ? [] : [box.adds(cell, added)]),
    ...(removed === "" ? [] : [box.removes(cell, removed)]),
  ];
}

type Value = CellValue["value"];

/** Lists the items that are not in `existing`. Each existing item cancels only one equal item. */
function listMissingItems(existing: readonly Value[], items: readonly Value[]): string {
  const remaining = existing.map((item) => JSON.stringify(item));
  const missing = items.filter((item) => {
    const index = remaining.indexOf(JSON.stringify(item));
    if (index >= 0) remaining.splice(index, 1);
    return index < 0;
  });
  return missing.map(formatCellValue).join(", ");
}

function renderComparisonCell(column: number, matchesModel: boolean | undefined): MarkupElement {
  const mark: Markup =
    matchesModel === undefined
      ? undefined
      : element("span", { class: matchesModel ? "mark good" : "mark bad" });
  return element("td", { class: "further", "data-column": column + 1 }, mark);
}
