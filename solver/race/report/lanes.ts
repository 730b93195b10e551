import type { RaceResponse, RaceValue } from "@receipts/formats/solver/race.ts";
import type { ResolvedStep } from "@receipts/formats/solver/race-walk.ts";
import { formatCount } from "@receipts/formats/text/plural.ts";
import { isExplicitStep } from "../step-text.ts";
import { formatStatement, truncateValue } from "./abridge.ts";
import type { TraceEntry } from "./fold.ts";
import { formatAnswer } from "./format.ts";

/** The narrowest lane, in characters, in which SQL is readable. */
const laneWidthMin = 32;
const gap = 2;

/** Draws steps from top to bottom: in a lane for each transaction if `width` allows, otherwise as a list. */
export function renderLanes(
  entries: readonly TraceEntry[],
  names: readonly string[],
  width: number,
): string {
  const margin = String(Math.max(0, ...entries.map(({ number }) => number))).length + gap;
  const laneWidth = Math.floor((width - margin) / names.length) - gap;
  if (laneWidth < laneWidthMin) return renderList(entries, names, width);
  const head = renderRow("", margin, names, laneWidth);
  const underline = renderRow(
    "",
    margin,
    names.map((name) => "─".repeat(name.length)),
    laneWidth,
  );
  const lines = entries.flatMap((entry) => {
    const cells = names.map((_, participantIndex) =>
      wrapLines(renderCell(entry, participantIndex), laneWidth),
    );
    const height = Math.max(...cells.map(({ length }) => length));
    return Array.from({ length: height }, (_, line) =>
      renderRow(
        line === 0 && "turn" in entry ? String(entry.number) : "",
        margin,
        cells.map((cell) => cell[line] ?? ""),
        laneWidth,
      ),
    );
  });
  return `${[head, underline, ...lines].join("\n")}\n`;
}

function renderRow(
  number: string,
  margin: number,
  cells: readonly string[],
  laneWidth: number,
): string {
  const padded = cells.map((cell) => cell.padEnd(laneWidth + gap)).join("");
  return `${number.padEnd(margin)}${padded}`.trimEnd();
}

function renderList(
  entries: readonly TraceEntry[],
  names: readonly string[],
  width: number,
): string {
  const labelWidth = Math.max(...names.map(({ length }) => length)) + gap;
  const lines = entries.flatMap((entry) =>
    [...new Set([...("turn" in entry ? [entry.turn.who] : []), ...names.keys()])].flatMap(
      (participantIndex) => {
        const textLines = wrapLines(
          renderCell(entry, participantIndex),
          Math.max(width - labelWidth, laneWidthMin),
        );
        return textLines.map(
          (line, n) =>
            `${(n === 0 ? (names[participantIndex] ?? "") : "").padEnd(labelWidth)}${line}`,
        );
      },
    ),
  );
  return `${lines.join("\n")}\n`;
}

/** Returns the lines of one transaction in a step: its statement and its responses. */
function renderStepLines(
  { who: participantIndex, statement, answers, waits }: ResolvedStep,
  laneIndex: number,
): readonly string[] {
  const answerLines = answers
    // Omit a response that only repeats the statement, such as COMMIT.
    .filter((one) => one.who === laneIndex && !isEcho(statement.text, one.answer))
    .map(
      ({ answer }) =>
        `${participantIndex === laneIndex ? "→" : "resumes →"} ${formatAnswer(answer)}`,
    );
  if (participantIndex !== laneIndex) return answerLines;
  const { begin, text, parameters = [] } = statement;
  if (isExplicitStep(text)) return [text.replace("-- ", "")];
  const values = parameters
    .map((value, index) => `$${index + 1} = ${formatParameter(value)}`)
    .join(", ");
  const statementText = formatStatement(`${begin === undefined ? "" : `${begin}; `}${text}`);
  return [
    statementText,
    ...(values === "" ? [] : [`  ${values}`]),
    ...answerLines,
    ...(waits ? ["→ waits"] : []),
  ];
}

function formatParameter(value: RaceValue): string {
  return typeof value === "object" && value !== null
    ? "(varies)"
    : truncateValue(JSON.stringify(value));
}

/** Returns the lines of one transaction in a step or a fold. */
function renderCell(entry: TraceEntry, laneIndex: number): readonly string[] {
  if ("turn" in entry) return renderStepLines(entry.turn, laneIndex);
  const count = entry.folded.filter(
    ({ who: participantIndex }) => participantIndex === laneIndex,
  ).length;
  return count === 0 ? [] : [`… ${formatCount(count, "other statement")}`];
}

function isEcho(text: string, answer: RaceResponse): boolean {
  return "done" in answer && answer.done.toLowerCase() === text.toLowerCase();
}

/** Wraps lines at spaces, and indents the continuations. */
function wrapLines(lines: readonly string[], width: number): readonly string[] {
  return lines.flatMap((line) => {
    const parts: string[] = [];
    let rest = line;
    while (rest.length > width) {
      const space = rest.lastIndexOf(" ", width);
      const index = space > 2 ? space : width;
      parts.push(rest.slice(0, index));
      rest = `  ${rest.slice(index).trimStart()}`;
    }
    return [...parts, rest];
  });
}
