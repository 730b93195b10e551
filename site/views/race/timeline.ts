import type { RaceResponse, RaceStatement, RaceValue } from "@receipts/formats/solver/race.ts";
import {
  type CommittedTable,
  getCommittedTables,
  type ResolvedStep,
} from "@receipts/formats/solver/race-walk.ts";
import type { StatementLabels } from "../../i18n/messages/race.ts";
import type { WatchedColumn } from "../../i18n/race-label-types.ts";
import { getLevel, getRemainingCounts, type PlayerState, type RaceView } from "./race-view.ts";

/** The box that describes what one transaction did in a step. */
export type StepBox = {
  readonly kind: "reads" | "writes" | "ends" | "refused" | "waits";
  readonly text: string;
};

/** One step of the timeline, ready to render. */
export type TimelineStep = {
  /** What each transaction did, or `undefined` if it did nothing in this step. */
  readonly boxes: readonly (StepBox | undefined)[];
  /** The committed values of the watched columns after this step. */
  readonly values: readonly string[];
  readonly isChanged: boolean;
  /** Whether this step made every remaining interleaving break the rule. */
  readonly isPointOfNoReturn: boolean;
};

/** The status of one transaction. */
export type ParticipantStatus =
  | { readonly tag: "next"; readonly step: ResolvedStep }
  | { readonly tag: "waits" | "done" | "refused" };

/** Returns the boxes and values of each step. A blocked statement's result appears in the step that unblocks it. */
export function buildTimeline({ view, state, steps, start }: PlayerState): readonly TimelineStep[] {
  const { messages, race, watchedColumns } = view;
  const pendingStatements: (RaceStatement | undefined)[] = race.transactions.map(() => undefined);
  // A level without counts was searched incompletely, so its nodes omit interleavings that may satisfy the rule. In
  // that case no step is marked as the point of no return.
  let isDoomed = getLevel(race, state.level).orders === null || alwaysFails(view, start);
  let previousValues = formatWatchedValues(watchedColumns, getCommittedTables(race, race.initial));
  return steps.map((step) => {
    pendingStatements[step.who] = step.statement;
    const boxes = race.transactions.map((_, participantIndex): StepBox | undefined => {
      const answer = step.answers.find((entry) => entry.who === participantIndex)?.answer;
      const statement = pendingStatements[participantIndex];
      if (statement === undefined) return undefined;
      if (answer === undefined) return { kind: "waits", text: messages.waits };
      pendingStatements[participantIndex] = undefined;
      return createStepBox(view, statement, answer);
    });
    const values = formatWatchedValues(watchedColumns, step.committed);
    const isChanged = values.some((value, index) => value !== previousValues[index]);
    previousValues = values;
    const isPointOfNoReturn = !isDoomed && alwaysFails(view, step.next);
    isDoomed ||= isPointOfNoReturn;
    return { boxes, values, isChanged, isPointOfNoReturn };
  });
}

function alwaysFails(view: RaceView, node: number): boolean {
  const { all, broken } = getRemainingCounts(view, node);
  return all === broken;
}

/** Returns each transaction's next step, or the reason why it has none. */
export function getParticipantStatuses({
  view,
  steps,
  next,
}: PlayerState): readonly ParticipantStatus[] {
  return view.race.transactions.map((_, participantIndex) => {
    const step = next.find((entry) => entry.who === participantIndex);
    if (step !== undefined) return { tag: "next", step };
    const last = steps.findLast((entry) => entry.who === participantIndex);
    const answers = steps.flatMap((entry) =>
      entry.answers.filter((response) => response.who === participantIndex),
    );
    const sentCount = steps.filter((entry) => entry.who === participantIndex).length;
    if (last !== undefined && answers.length < sentCount) return { tag: "waits" };
    const lastCommitIndex = answers.findLastIndex(
      ({ answer }) => "done" in answer && /^commit/i.test(answer.done),
    );
    const lastErrorIndex = answers.findLastIndex(({ answer }) => "refused" in answer);
    return { tag: lastErrorIndex > lastCommitIndex ? "refused" : "done" };
  });
}

function createStepBox(view: RaceView, statement: RaceStatement, answer: RaceResponse): StepBox {
  if ("refused" in answer) return { kind: "refused", text: view.messages.isAborted };
  const label = getStatementLabel(view, statement);
  const values = answer.rows?.flat().map(formatValue);
  const isEmptyResult = values === undefined ? / 0$/.test(answer.done) : values.length === 0;
  const template = isEmptyResult ? label.noRows : label.done;
  return {
    kind: getStatementKind(statement),
    text: template.replace("#", () => (values ?? []).join(", ")),
  };
}

/** Returns a statement's label, from the race's own labels or else the generic ones. */
export function getStatementLabel(
  { labels, messages }: RaceView,
  { text }: RaceStatement,
): StatementLabels {
  const match = [...(labels.statements ?? []), ...messages.statements].find(({ prefix }) =>
    text.trimStart().toLowerCase().startsWith(prefix),
  );
  if (match === undefined) throw new Error(`no words for ${text}`);
  return match;
}

function getStatementKind({ text }: RaceStatement): StepBox["kind"] {
  if (/^\s*(commit|rollback|end|abort)\b/i.test(text)) return "ends";
  return /^\s*(select|with|show|table|values)\b/i.test(text) ? "reads" : "writes";
}

/** Returns the content of each watched column as a short text. */
export function formatWatchedValues(
  watched: readonly WatchedColumn[],
  tables: readonly CommittedTable[],
): readonly string[] {
  return watched.map(({ column, where }) => {
    const table = tables.find(({ name }) => column.startsWith(`${name}.`));
    if (table === undefined) throw new Error(`no table has ${column}`);
    const index = table.columns.indexOf(column.slice(table.name.length + 1));
    const condition = where === undefined ? -1 : table.columns.indexOf(where);
    const rows = table.rows.filter((row) => condition < 0 || isTrue(row[condition]));
    return rows.length === 0 ? "–" : rows.map((row) => formatValue(row[index] ?? null)).join(", ");
  });
}

function isTrue(value: RaceValue | undefined): boolean {
  return value === "t" || value === "true";
}

/** Formats a value compactly, with a minus sign as wide as a digit. */
function formatValue(value: RaceValue): string {
  if (value === null) return "null";
  if (typeof value !== "string") return "…";
  return /^-\d/.test(value) ? `\u2212${value.slice(1)}` : value;
}
