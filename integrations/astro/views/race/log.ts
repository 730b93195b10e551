import type { RaceResponse, RaceStatement, RaceValue } from "@receipts/formats/solver/race.ts";
import { element, type Markup } from "@receipts/markup/markup.ts";
import type { PlayerState } from "./race-view.ts";

/** Renders every statement and every response, in step order. */
export function renderLog({ view, steps }: PlayerState, placeholder = "…"): Markup {
  const { messages, race } = view;
  if (steps.length === 0) return element("p", {}, messages.nothingSent);
  const name = (participantIndex: number) => race.transactions[participantIndex] ?? "";
  const format = (statement: RaceStatement) =>
    formatStatement(
      { ...statement, text: view.formatSql?.(statement.text) ?? statement.text },
      placeholder,
    );
  return element(
    "ol",
    {},
    steps.map(({ participantIndex, statement, responses, isWaiting }) =>
      element(
        "li",
        {},
        element("kbd", {}, `${name(participantIndex)}> ${format(statement)}`),
        isWaiting ? element("i", {}, messages.waits) : undefined,
        responses.map((entry) =>
          element(
            "samp",
            {},
            `${entry.participantIndex === participantIndex ? "" : `${name(entry.participantIndex)}: `}${formatResponse(entry.response, placeholder)}`,
          ),
        ),
      ),
    ),
  );
}

function formatStatement(
  { begin, text, parameters = [] }: RaceStatement,
  placeholder: string,
): string {
  const values =
    parameters.length === 0
      ? ""
      : `  [${parameters.map((entry) => formatRaceValue(entry, placeholder)).join(", ")}]`;
  return `${begin === undefined ? "" : `${begin}; `}${text};${values}`;
}

function formatResponse(response: RaceResponse, placeholder: string): string {
  // `refused` is the SQLSTATE of an error, and `done` is the command tag of a statement that succeeded.
  if ("refused" in response) {
    const { refused: sqlState, constraint } = response;
    return `ERROR ${sqlState}${constraint === undefined ? "" : ` (${constraint})`}`;
  }
  const { done: commandTag, columns = [], rows } = response;
  if (rows === undefined) return commandTag;
  const rowTexts = rows.map((row) =>
    columns.map((column, index) => `${column} = ${formatRaceValue(row[index], placeholder)}`),
  );
  return [commandTag, ...rowTexts.map((row) => row.join(", "))].join("; ");
}

export function formatRaceValue(value: RaceValue | undefined, placeholder: string): string {
  if (value === null || value === undefined) return "null";
  return typeof value === "string" ? value : placeholder;
}
