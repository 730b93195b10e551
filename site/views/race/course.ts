import type { RaceAnswer, RaceStatement, RaceValue } from "@receipts/formats/solver/race.ts";
import {
  type CommittedTable,
  committedTables,
  type WalkedTurn,
} from "@receipts/formats/solver/race-walk.ts";
import type { Watched } from "../../i18n/race-stories.ts";
import type { StatementWords } from "../../i18n/race-words.ts";
import { leftAt, levelAt, type Moment, type ShownRace } from "./shown-race.ts";

/** What one transaction did in a turn, in the words of a box. */
export type Box = {
  readonly kind: "reads" | "writes" | "ends" | "refused" | "waits";
  readonly says: string;
};

/** A turn as it is drawn. */
export type Drawn = {
  /** For each transaction what it did; `undefined` where it was not its turn. */
  readonly boxes: readonly (Box | undefined)[];
  /** The watched columns after it, as others see them. */
  readonly values: readonly string[];
  readonly isChanged: boolean;
  /** Whether this turn left no order that keeps the rule. */
  readonly isLate: boolean;
};

/** The status of one transaction. */
export type Standing =
  | { readonly tag: "next"; readonly turn: WalkedTurn }
  | { readonly tag: "waits" | "done" | "refused" };

/** Returns the boxes and values of each turn. A blocked statement's answer appears in the turn that unblocks it. */
export function courseOf({ shown, state, turns, start }: Moment): readonly Drawn[] {
  const { words, race, watched } = shown;
  const sent: (RaceStatement | undefined)[] = race.transactions.map(() => undefined);
  // Without counts, the nodes lack orders that may keep the rule, so no turn is marked as too late.
  let isLost = levelAt(race, state.level).orders === null || isHopeless(shown, start);
  let before = valuesIn(watched, committedTables(race, race.initial));
  return turns.map((turn) => {
    sent[turn.who] = turn.statement;
    const boxes = race.transactions.map((_, who): Box | undefined => {
      const answer = turn.answers.find((it) => it.who === who)?.answer;
      const statement = sent[who];
      if (statement === undefined) return undefined;
      if (answer === undefined) return { kind: "waits", says: words.waits };
      sent[who] = undefined;
      return boxOf(shown, statement, answer);
    });
    const values = valuesIn(watched, turn.committed);
    const isChanged = values.some((value, at) => value !== before[at]);
    before = values;
    const isLate = !isLost && isHopeless(shown, turn.next);
    isLost ||= isLate;
    return { boxes, values, isChanged, isLate };
  });
}

function isHopeless(shown: ShownRace, node: number): boolean {
  const { all, broken } = leftAt(shown, node);
  return all === broken;
}

/** Returns each transaction's next turn, or why it has none. */
export function standings({ shown, turns, next }: Moment): readonly Standing[] {
  return shown.race.transactions.map((_, who) => {
    const turn = next.find((it) => it.who === who);
    if (turn !== undefined) return { tag: "next", turn };
    const last = turns.findLast((it) => it.who === who);
    const answers = turns.flatMap((it) => it.answers.filter((one) => one.who === who));
    const sent = turns.filter((it) => it.who === who).length;
    if (last !== undefined && answers.length < sent) return { tag: "waits" };
    const committed = answers.findLastIndex(
      ({ answer }) => "done" in answer && /^commit/i.test(answer.done),
    );
    const refused = answers.findLastIndex(({ answer }) => "refused" in answer);
    return { tag: refused > committed ? "refused" : "done" };
  });
}

function boxOf(shown: ShownRace, statement: RaceStatement, answer: RaceAnswer): Box {
  if ("refused" in answer) return { kind: "refused", says: shown.words.isRefused };
  const deed = wordsFor(shown, statement);
  const values = answer.rows?.flat().map(valueText);
  const isNothing = values === undefined ? / 0$/.test(answer.done) : values.length === 0;
  const said = isNothing ? deed.nothing : deed.did;
  return { kind: kindOf(statement), says: said.replace("#", () => (values ?? []).join(", ")) };
}

/** Returns the description of a statement, from the race's story or else the generic ones. */
export function wordsFor({ story, words }: ShownRace, { text }: RaceStatement): StatementWords {
  const found = [...(story.deeds ?? []), ...words.deeds].find(({ starts }) =>
    text.trimStart().toLowerCase().startsWith(starts),
  );
  if (found === undefined) throw new Error(`no words for ${text}`);
  return found;
}

function kindOf({ text }: RaceStatement): Box["kind"] {
  if (/^\s*(commit|rollback|end|abort)\b/i.test(text)) return "ends";
  return /^\s*(select|with|show|table|values)\b/i.test(text) ? "reads" : "writes";
}

/** Returns the content of each watched column as a short text. */
export function valuesIn(
  watched: readonly Watched[],
  tables: readonly CommittedTable[],
): readonly string[] {
  return watched.map(({ column, where }) => {
    const table = tables.find(({ name }) => column.startsWith(`${name}.`));
    if (table === undefined) throw new Error(`no table has ${column}`);
    const at = table.columns.indexOf(column.slice(table.name.length + 1));
    const condition = where === undefined ? -1 : table.columns.indexOf(where);
    const rows = table.rows.filter((row) => condition < 0 || isTrue(row[condition]));
    return rows.length === 0 ? "–" : rows.map((row) => valueText(row[at] ?? null)).join(", ");
  });
}

function isTrue(value: RaceValue | undefined): boolean {
  return value === "t" || value === "true";
}

/** Formats a value in a few letters, with a minus sign as wide as a digit. */
function valueText(value: RaceValue): string {
  if (value === null) return "null";
  if (typeof value !== "string") return "…";
  return /^-\d/.test(value) ? `\u2212${value.slice(1)}` : value;
}
