import type { RaceAnswer, RaceValue } from "@receipts/formats/solver/race.ts";
import type { WalkedTurn } from "@receipts/formats/solver/race-walk.ts";
import { isStep } from "../step-text.ts";
import { shortValue, statementWords } from "./abridge.ts";
import type { Shown } from "./fold.ts";
import { answerWords } from "./words.ts";

/** The narrowest lane, in characters, in which SQL is readable. */
const laneMin = 32;
const gap = 2;

/** Draws turns from top to bottom: in a lane for each transaction if `width` allows, otherwise as a list. */
export function lanesText(
  turns: readonly Shown[],
  names: readonly string[],
  width: number,
): string {
  const margin = String(Math.max(0, ...turns.map(({ number }) => number))).length + gap;
  const lane = Math.floor((width - margin) / names.length) - gap;
  if (lane < laneMin) return listText(turns, names, width);
  const head = row("", margin, names, lane);
  const rule = row(
    "",
    margin,
    names.map((name) => "─".repeat(name.length)),
    lane,
  );
  const lines = turns.flatMap((turn) => {
    const cells = names.map((_, who) => wrapped(cellOf(turn, who), lane));
    const height = Math.max(...cells.map(({ length }) => length));
    return Array.from({ length: height }, (_, line) =>
      row(
        line === 0 && "turn" in turn ? String(turn.number) : "",
        margin,
        cells.map((cell) => cell[line] ?? ""),
        lane,
      ),
    );
  });
  return `${[head, rule, ...lines].join("\n")}\n`;
}

function row(number: string, margin: number, cells: readonly string[], lane: number): string {
  const padded = cells.map((cell) => cell.padEnd(lane + gap)).join("");
  return `${number.padEnd(margin)}${padded}`.trimEnd();
}

function listText(turns: readonly Shown[], names: readonly string[], width: number): string {
  const label = Math.max(...names.map(({ length }) => length)) + gap;
  const lines = turns.flatMap((turn) =>
    [...new Set([...("turn" in turn ? [turn.turn.who] : []), ...names.keys()])].flatMap((who) => {
      const told = wrapped(cellOf(turn, who), Math.max(width - label, laneMin));
      return told.map((line, n) => `${(n === 0 ? (names[who] ?? "") : "").padEnd(label)}${line}`);
    }),
  );
  return `${lines.join("\n")}\n`;
}

/** Returns the lines of one transaction in a turn: its statement and its answers. */
function linesOf({ who, statement, answers, waits }: WalkedTurn, whose: number): readonly string[] {
  const told = answers
    // Omit an answer that only repeats the statement, such as COMMIT.
    .filter((one) => one.who === whose && !isEcho(statement.text, one.answer))
    .map(({ answer }) => `${who === whose ? "→" : "resumes →"} ${answerWords(answer)}`);
  if (who !== whose) return told;
  const { begin, text, parameters = [] } = statement;
  if (isStep(text)) return [text.replace("-- ", "")];
  const values = parameters.map((value, at) => `$${at + 1} = ${parameterWords(value)}`).join(", ");
  const sent = statementWords(`${begin === undefined ? "" : `${begin}; `}${text}`);
  return [sent, ...(values === "" ? [] : [`  ${values}`]), ...told, ...(waits ? ["→ waits"] : [])];
}

function parameterWords(value: RaceValue): string {
  return typeof value === "object" && value !== null
    ? "(varies)"
    : shortValue(JSON.stringify(value));
}

/** Returns the lines of one transaction in a turn or a fold. */
function cellOf(shown: Shown, whose: number): readonly string[] {
  if ("turn" in shown) return linesOf(shown.turn, whose);
  const count = shown.folded.filter(({ who }) => who === whose).length;
  return count === 0 ? [] : [`… ${count} other statement${count === 1 ? "" : "s"}`];
}

function isEcho(text: string, answer: RaceAnswer): boolean {
  return "done" in answer && answer.done.toLowerCase() === text.toLowerCase();
}

/** Wraps lines at spaces, and indents the continuations. */
function wrapped(lines: readonly string[], width: number): readonly string[] {
  return lines.flatMap((line) => {
    const parts: string[] = [];
    let rest = line;
    while (rest.length > width) {
      const space = rest.lastIndexOf(" ", width);
      const at = space > 2 ? space : width;
      parts.push(rest.slice(0, at));
      rest = `  ${rest.slice(at).trimStart()}`;
    }
    return [...parts, rest];
  });
}
