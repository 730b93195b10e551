import type { RaceAnswer, RaceStatement, RaceValue } from "@receipts/formats/solver/race.ts";
import { element, type Markup } from "../../markup/markup.ts";
import type { Moment } from "./shown-race.ts";

/** Renders every statement as it was sent, and every answer as it came, in the order of the turns. */
export function logOf({ shown, turns }: Moment, varies = "…"): Markup {
  const { words, race } = shown;
  if (turns.length === 0) return element("p", {}, words.nothingSent);
  const name = (who: number) => race.transactions[who] ?? "";
  return element(
    "ol",
    {},
    turns.map(({ who, statement, answers, waits }) =>
      element(
        "li",
        {},
        element("kbd", {}, `${name(who)}> ${statementText(statement, varies)}`),
        waits ? element("i", {}, words.waits) : undefined,
        answers.map((it) =>
          element(
            "samp",
            {},
            `${it.who === who ? "" : `${name(it.who)}: `}${answerText(it.answer, varies)}`,
          ),
        ),
      ),
    ),
  );
}

function statementText({ begin, text, parameters = [] }: RaceStatement, varies: string): string {
  const values =
    parameters.length === 0
      ? ""
      : `  [${parameters.map((it) => valueText(it, varies)).join(", ")}]`;
  return `${begin === undefined ? "" : `${begin}; `}${text};${values}`;
}

function answerText(answer: RaceAnswer, varies: string): string {
  if ("refused" in answer) {
    const { refused, constraint } = answer;
    return `ERROR ${refused}${constraint === undefined ? "" : ` (${constraint})`}`;
  }
  const { done, columns = [], rows } = answer;
  if (rows === undefined) return done;
  const read = rows.map((row) =>
    columns.map((column, at) => `${column} = ${valueText(row[at], varies)}`),
  );
  return [done, ...read.map((row) => row.join(", "))].join("; ");
}

export function valueText(value: RaceValue | undefined, varies: string): string {
  if (value === null || value === undefined) return "null";
  return typeof value === "string" ? value : varies;
}
