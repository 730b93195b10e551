// Removes from a scan's result what is secret, or differs from one scan to the next.

import querystring from "node:querystring";
import type { RaceResponse, RaceValue } from "@receipts/formats/solver/race.ts";
import type { RaceResult, ResultOutcome, ResultPass } from "../../result/race-result.ts";
import { replaceLiterals } from "../../sql/literals.ts";
import type { HeaderList } from "../applications/parse-call.ts";

/** The headers whose values describe the message or the client, and never the user. */
const publicHeaderPattern = /^(?:host|origin|user-agent|(?:accept|content|transfer|sec)\b.*)$/;

/** A shorter header value, such as a tenant's number, would also match unrelated data. */
const secretCharactersMin = 4;

const timePattern = /\d{4}-\d\d-\d\d[ T]\d\d:\d\d:\d\d(?:\.\d+)?(?:Z|[-+]\d\d(?::?\d\d)?)?/g;
const portPattern = /(?<=\b(?:localhost|127\.0\.0\.1)):\d+/g;
const longWordPattern = /[\w.+/$-]{16,}=*/g;

/** A part of a name or a path, such as `oauth2` or `userName`. A long word with any other part counts as random. */
const namePartPattern = /^(?!.{24})(?:(?:[A-Z]*|[a-z]*(?:[A-Z][a-z]+)*)\d?|\d{1,3})$/;

/**
 * Returns a function that replaces times, ports, the values of `headers` and random words in a text. Equal values get
 * the same number, so that rows can still be told apart.
 */
export function createRedactor(headers: HeaderList): (text: string) => string {
  const secrets = headers
    .flatMap(([name, value]) => (publicHeaderPattern.test(name) ? [] : splitHeader(name, value)))
    .filter(({ length }) => length >= secretCharactersMin)
    .sort((one, other) => other.length - one.length)
    .map((secret) => secret.replace(/\W/g, "\\$&"));
  const secretPattern = new RegExp(`(?<!\\w)(?:${secrets.join("|") || "(?!)"})(?!\\w)`, "g");
  const numbers = new Map<string, number>();
  const hide = (value: string) => {
    if (!numbers.has(value)) numbers.set(value, numbers.size + 1);
    return `(hidden ${numbers.get(value)})`;
  };
  return (text) =>
    text
      .replace(secretPattern, hide)
      .replace(timePattern, "(time)")
      .replace(portPattern, "")
      .replace(longWordPattern, (word) => (isRandom(word) ? hide(word) : word));
}

/** Returns the credentials in a value such as `Bearer abc` or `a=1; b=2`, as sent and decoded. */
function splitHeader(name: string, value: string): readonly string[] {
  const basic = /^Basic (\S+)$/i.exec(value)?.[1];
  if (basic !== undefined)
    return [
      basic,
      Buffer.from(basic, "base64")
        .toString()
        .replace(/^[^:]*:(?=.)|:$/, ""),
    ];
  const values = value
    .split(/;\s*/)
    .map((part) => part.replace(/^(?:\w+ |[^=]+=(?!=|$))/, ""))
    .flatMap((part) => [part, querystring.unescape(part)]);
  // A signed cookie joins its value and the signature, as in `s:value.signature`.
  return name === "cookie" ? values.flatMap((each) => [each, ...each.split(/[.:|]|--/)]) : values;
}

function isRandom(word: string): boolean {
  const isFraction = /^-?\d+\.\d+$/.test(word);
  return !isFraction && !word.split(/[\W_]/).every((part) => namePartPattern.test(part));
}

/** Redacts the values of a race. Its names and its SQL outside literals stay. */
export function redactRace(race: RaceResult, headers: HeaderList): RaceResult {
  const redact = createRedactor(headers);
  const redactValue = (value: RaceValue) => (typeof value === "string" ? redact(value) : value);
  const redactRows = (rows: RaceValue[][]) => rows.map((row) => row.map(redactValue));
  const redactResponse = (response: RaceResponse) =>
    "rows" in response && response.rows
      ? { ...response, rows: redactRows(response.rows) }
      : response;
  // The stored order of rows may follow a random id. Sorting must not assign numbers, so it has its own redactor.
  const redactKey = createRedactor(headers);
  const sortRows = (rows: RaceValue[][]) =>
    rows
      .map((row) => ({ row, key: redactKey(row.join("\0")).replace(/\(hidden \d+\)/g, "") }))
      .sort((one, other) => compareKeys(one.key, other.key))
      .map(({ row }) => row);
  const redactPass = <Pass extends Pick<ResultPass, "outcomes">>(pass: Pass) => ({
    ...pass,
    outcomes: pass.outcomes.map((outcome) => redactDifferences(outcome, redact)),
  });
  const statements = race.statements.map(({ text, parameters, ...statement }) => ({
    ...statement,
    text: replaceLiterals(text, redact),
    ...(parameters && { parameters: parameters.map(redactValue) }),
  }));
  return {
    ...race,
    statements,
    answers: race.answers.map((list) => list.map(([call, each]) => [call, redactResponse(each)])),
    contents: race.contents.map((rows) => redactRows(sortRows(rows))),
    levels: race.levels.map(({ overlap, notes, ...level }) => ({
      ...redactPass(level),
      ...(overlap && { overlap: redactPass(overlap) }),
      ...(notes && { notes: notes.map(redact) }),
    })),
  };
}

function redactDifferences(
  outcome: ResultOutcome,
  redact: (text: string) => string,
): ResultOutcome {
  const { violation } = outcome;
  if (violation?.closest === undefined) return outcome;
  const { order, differences } = violation.closest;
  const redacted = differences.map((each) => ({ ...each, text: redact(each.text) }));
  return { ...outcome, violation: { ...violation, closest: { order, differences: redacted } } };
}

/** Orders texts by their leading number, which is usually a serial id, and then by code unit. */
function compareKeys(one: string, other: string): number {
  return (
    Number.parseInt(one, 10) - Number.parseInt(other, 10) ||
    Number(one > other) - Number(one < other)
  );
}
