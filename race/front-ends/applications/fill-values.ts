import { RaceProblem } from "../../common/problem.ts";
import { valuesVariable } from "./environment.ts";
import { getContentType } from "./http.ts";
import { type CallSettings, type HeaderList, parseHeader } from "./parse-call.ts";
import { type ApplicationSettings, withLocation } from "./settings.ts";
import type { RaceValues } from "./values.ts";

/** The calls with their values, and a note if a `{{NAME}}` is sent as it is. */
export type FilledCalls = {
  readonly calls: readonly CallSettings[];
  readonly notes: readonly string[];
};

const referencePattern = /\{\{\s*([A-Za-z_]\w*)\s*\}\}/g;

/**
 * Replaces each `{{NAME}}` in the paths, headers and bodies. In a race that passes no values, such text is data for the
 * application, and stays.
 */
export function fillValues(
  { calls, rules, prepare }: ApplicationSettings,
  values: RaceValues,
): FilledCalls {
  if (prepare === undefined && values.size === 0) return { calls, notes: getUnfilledNotes(calls) };
  for (const { name, text } of rules)
    rejectReference(`The rule "${name}"`, text, values, () => "Select the value from its table.");
  const filled = calls.map((call) => withLocation(call.name, () => fillCall(call, values)));
  return { calls: filled, notes: [] };
}

function fillCall(call: CallSettings, values: RaceValues): CallSettings {
  if ("recorded" in call) return call;
  const headers = fillHeaders(call.headers ?? [], values);
  if ("command" in call) {
    rejectReference("the command", call.command, values, (name) => `Write $${name}.`);
    return { ...call, headers };
  }
  const path = fill(call.path, values, encodeURIComponent);
  const isWholeBody = call.body.replace(referencePattern, "").trim() === "";
  const encode = isWholeBody ? String : getBodyEncoder(getContentType({ ...call, headers }));
  return { ...call, path, headers, body: fill(call.body, values, encode) };
}

function fillHeaders(headers: HeaderList, values: RaceValues): HeaderList {
  return headers.map(([name, value]) => parseHeader(`${name}: ${fill(value, values, String)}`));
}

function getBodyEncoder(contentType: string): (value: string) => string {
  if (/json/i.test(contentType)) return (value) => JSON.stringify(value).slice(1, -1);
  return /x-www-form-urlencoded/i.test(contentType) ? encodeURIComponent : String;
}

function fill(text: string, values: RaceValues, encode: (value: string) => string): string {
  return text.replace(referencePattern, (reference, name: string) => {
    const value = values.get(name);
    if (value !== undefined) return encode(value);
    throw new RaceProblem(
      `${reference} has no value (defined: ${[...values.keys()].join(", ") || "none"}). In the setup or the prepare command, append a line ${name}=value to the file $${valuesVariable}. To send the text itself, append ${name}=${reference}.`,
    );
  });
}

/** Throws if a text in which nothing is replaced refers to a value. */
function rejectReference(
  subject: string,
  text: string,
  values: RaceValues,
  getFix: (name: string) => string,
): void {
  for (const [reference, name = ""] of text.matchAll(referencePattern)) {
    if (values.has(name))
      throw new RaceProblem(
        `${subject} contains ${reference}, which is replaced only in paths, headers and bodies. ${getFix(name)}`,
      );
  }
}

function getUnfilledNotes(calls: readonly CallSettings[]): readonly string[] {
  return calls.flatMap((call) => {
    if ("recorded" in call) return [];
    const texts = "command" in call ? [] : [call.path, call.body];
    const [reference] =
      [...texts, ...(call.headers ?? []).flat()].join().match(referencePattern) ?? [];
    return reference === undefined
      ? []
      : `${call.name} sent ${reference} as it is, because the setup wrote no value to $${valuesVariable}.`;
  });
}
