import type { HeldValue } from "@receipts/formats/solver/interleaving.ts";
import type { LaneMark, Lanes, LaneValue } from "@receipts/formats/solver/interleaving-lanes.ts";
import type { InterleavingWords } from "../i18n/interleaving-words.ts";
import { element, type Markup, type MarkupElement } from "../markup/markup.ts";
import { row } from "./table.ts";
import { valueText } from "./value-text.ts";

/** Another execution of the same schedule: by column, whether the cells were the model's. */
export type FurtherLane = {
  readonly name: string;
  readonly same: readonly (boolean | undefined)[];
};

export type LanesPicture = {
  readonly words: InterleavingWords;
  /** A sentence for each step. */
  readonly described: readonly string[];
  readonly further: readonly FurtherLane[];
  /** The columns after which an invariant breaks. */
  readonly breaks: ReadonlySet<number>;
};

/** More steps than this leave no room for words beside each other. */
const stepsBesideMax = 8;

/**
 * Renders a schedule with a lane for each operation, and a box for each step that says what it reads or
 * changes. Time runs to the right where there is room, and down on a phone; the style sheet shows one of the
 * two.
 */
export function lanesPicture(lanes: Lanes, picture: LanesPicture): MarkupElement {
  const steps = lanes.states.length - 1;
  const beside = steps > stepsBesideMax ? undefined : toTheRight(lanes, picture, steps);
  return element(
    "div",
    {
      class: "turns",
      role: "img",
      "aria-label": `${picture.words.lanes}. ${picture.described.join(" ")}`,
    },
    beside && element("div", { class: "only-wide" }, beside),
    element(
      "div",
      beside === undefined ? {} : { class: "only-narrow" },
      downwards(lanes, picture, steps),
    ),
  );
}

function toTheRight(lanes: Lanes, picture: LanesPicture, steps: number): MarkupElement {
  const columns = Array.from({ length: steps }, (_, column) => column);
  return element(
    "table",
    {},
    row(
      element("td", {}),
      columns.map((column) => stepNumber(picture, column)),
    ),
    lanes.lanes.map(({ operation, marks }) =>
      row(
        element("th", {}, picture.words.named(operation)),
        columns.map((column) => stepCell(lanes, picture, { column, marks })),
      ),
    ),
    picture.further.map(({ name, same }) =>
      row(
        element("th", {}, name),
        columns.map((column) => furtherCell(column, same[column])),
      ),
    ),
  );
}

function downwards(lanes: Lanes, picture: LanesPicture, steps: number): MarkupElement {
  const names = [
    ...lanes.lanes.map(({ operation }) => picture.words.named(operation)),
    ...picture.further.map(({ name }) => name),
  ];
  return element(
    "table",
    { class: "down" },
    row(
      element("td", {}),
      names.map((name) => element("th", {}, name)),
    ),
    Array.from({ length: steps }, (_, column) =>
      row(
        stepNumber(picture, column),
        lanes.lanes.map(({ marks }) => stepCell(lanes, picture, { column, marks })),
        picture.further.map(({ same }) => furtherCell(column, same[column])),
      ),
    ),
  );
}

function stepNumber({ breaks }: LanesPicture, column: number): MarkupElement {
  const kind = breaks.has(column) ? "column breaks" : "column";
  return element("th", { class: kind, "data-column": column + 1 }, String(column + 1));
}

type LaneCell = { readonly column: number; readonly marks: readonly LaneMark[] };

function stepCell(
  { states }: Lanes,
  { words, breaks }: LanesPicture,
  { column, marks }: LaneCell,
): MarkupElement {
  const mark = marks.find((it) => it.column === column);
  const box = mark && stepBox(mark, states[column] ?? [], { words, isBreak: breaks.has(column) });
  return element("td", { "data-column": column + 1 }, box);
}

function stepBox(
  mark: LaneMark,
  before: readonly LaneValue[],
  { words, isBreak }: { readonly words: InterleavingWords; readonly isBreak: boolean },
): MarkupElement {
  if (mark.what === "waits") return element("span", { class: "box waits" }, words.box.waits);
  const changes = mark.writes.flatMap((held) => changeIn(held, before, words));
  const kind = `${changes.length > 0 ? " writes" : ""}${isBreak ? " breaks" : ""}`;
  const read = mark.reads.map(({ cell, value }) => words.box.reads(cell, valueText(value)));
  const lines = changes.length > 0 ? changes : read;
  return element(
    "span",
    { class: `box${kind}` },
    lines.length > 0 ? lines.map((line) => element("span", {}, line)) : words.nothing,
  );
}

/** Describes a write: the items added to and removed from a list, or else the old and new value. */
function changeIn(
  { cell, value }: HeldValue,
  before: readonly HeldValue[],
  { box }: InterleavingWords,
): readonly string[] {
  const was = before.find((held) => held.cell === cell)?.value;
  if (JSON.stringify(was) === JSON.stringify(value)) return [];
  if (!Array.isArray(value) || !Array.isArray(was)) {
    return [box.changes(cell, was === undefined ? "" : valueText(was), valueText(value))];
  }
  const added = missingFrom(was, value);
  const removed = missingFrom(value, was);
  return [
    ...(added === "" ? [] : [box.adds(cell, added)]),
    ...(removed === "" ? [] : [box.removes(cell, removed)]),
  ];
}

type Value = HeldValue["value"];

/** Lists the items that are not in `there`, counting duplicates. */
function missingFrom(there: readonly Value[], items: readonly Value[]): string {
  const left = there.map((item) => JSON.stringify(item));
  const missing = items.filter((item) => {
    const at = left.indexOf(JSON.stringify(item));
    if (at >= 0) left.splice(at, 1);
    return at < 0;
  });
  return missing.map(valueText).join(", ");
}

function furtherCell(column: number, same: boolean | undefined): MarkupElement {
  const mark: Markup =
    same === undefined ? undefined : element("span", { class: same ? "mark good" : "mark bad" });
  return element("td", { class: "further", "data-column": column + 1 }, mark);
}
