import { readPlainJson } from "@receipts/formats/json/plain-json.ts";
import * as z from "zod/mini";
import { findName, marksOf } from "../file/marks.ts";
import { isStatement, readScript } from "../file/statements.ts";
import { RaceProblem } from "../problem.ts";
import { type CallSettings, type HeaderList, parseCall, parseHeader } from "./parse-call.ts";
import "@receipts/formats/json/zod-words.ts";

/** What to race, from the command line or from a settings file. */
export type Settings = {
  readonly title: string;
  readonly setup: string | undefined;
  readonly serve: string | undefined;
  readonly calls: readonly CallSettings[];
  readonly rules: readonly { readonly name: string; readonly text: string }[];
  readonly logs: readonly string[];
  /** Whether to start the servers again for every order. */
  readonly restart: boolean;
};

/** The flags that describe an application. */
export type ApplicationFlags = {
  readonly setup?: string | undefined;
  readonly serve?: string | undefined;
  readonly call: readonly string[];
  readonly header: readonly string[];
  readonly rule: readonly string[];
};

const texts = z.record(z.string(), z.string());

const fileSchema = z.strictObject({
  title: z.optional(z.string()),
  setup: z.optional(z.string()),
  serve: z.optional(z.string()),
  headers: z.optional(texts),
  calls: z.record(z.string(), z.unknown()),
  rules: z.optional(texts),
  logs: z.optional(z.array(z.string())),
  restart: z.optional(z.boolean()),
});

const requestSchema = z.strictObject({
  request: z.string(),
  headers: z.optional(texts),
  body: z.optional(z.unknown()),
});

/** Reads the settings from flags. Throws a `RaceProblem` that names the flag. */
export function settingsFromFlags({
  setup,
  serve,
  call,
  header,
  rule,
}: ApplicationFlags): Settings {
  const named = call.map((text) => {
    const [, name, rest = ""] = /^\s*([^\s:$/]+)\s*:\s*(.*)$/s.exec(text) ?? [];
    if (name !== undefined) return { name, rest };
    throw new RaceProblem(
      `--call '${text}': the call has no name. Write 'ana: POST /path' or 'ana: $ command'.`,
    );
  });
  const headers = header.map((text) => {
    const owner = named.find(
      ({ name }) => text.startsWith(`${name}:`) && text.includes(":", name.length + 1),
    );
    const line = owner === undefined ? text : text.slice(owner.name.length + 1);
    return { owner, header: located(`--header '${text}'`, () => parseHeader(line)) };
  });
  const calls = named.map((each) => {
    const own = [undefined, each].flatMap((owner) => headers.filter((it) => it.owner === owner));
    return located(`--call ${each.name}`, () =>
      parseCall(
        each.name,
        each.rest,
        own.map((it) => it.header),
      ),
    );
  });
  const rules = rule.map((text) => ({ name: text.trim(), text }));
  return checked({ title: "", setup, serve, calls, rules, logs: [], restart: false }, "--");
}

/** Reads the text of a settings file. Throws a `RaceProblem` that names the file and the place. */
export function settingsFromFile(path: string, text: string): Settings {
  const json = readPlainJson(text);
  if (!json.ok) {
    const { line, column, message } = json.problem;
    throw new RaceProblem(`${path}:${line}:${column}: ${message}`);
  }
  return located(path, () => {
    const {
      title = "",
      headers = {},
      calls,
      rules = {},
      logs = [],
      restart = false,
      ...commands
    } = parsed(fileSchema, json.value, "");
    const settings = {
      title,
      setup: commands.setup,
      serve: commands.serve,
      calls: Object.entries(calls).map(([name, call]) => callOf(name, call, headers)),
      rules: Object.entries(rules).map(([name, sql]) => ({ name, text: sql })),
      logs,
      restart,
    };
    return checked(settings, "");
  });
}

function callOf(
  name: string,
  given: unknown,
  common: Readonly<Record<string, string>>,
): CallSettings {
  const pointer = `/calls/${name}`;
  const { request, headers, body } = parsed(
    requestSchema,
    typeof given === "string" ? { request: given } : given,
    pointer,
  );
  return located(pointer, () => {
    const all: HeaderList = [common, headers ?? {}]
      .flatMap(Object.entries)
      .map(([key, value]) => parseHeader(`${key}: ${value}`));
    const call = parseCall(name, request, all);
    if (body === undefined) return call;
    if ("command" in call) throw new RaceProblem("a command has no body.");
    return {
      ...call,
      body: typeof body === "string" ? body : JSON.stringify(body, refuseBigInteger),
    };
  });
}

function refuseBigInteger(_: string, value: unknown): unknown {
  if (typeof value !== "bigint") return value;
  throw new RaceProblem(
    `${value} is too large for a body in JSON form. Give the whole body as a string.`,
  );
}

function parsed<Value>(schema: z.ZodMiniType<Value>, value: unknown, pointer: string): Value {
  const result = schema.safeParse(value);
  if (result.success) return result.data;
  const { path = [], message } = result.error.issues[0] ?? {};
  throw new RaceProblem(`${[pointer, ...path].join("/") || "/"}: ${message}`);
}

/** `prefix` turns the name of a setting into that of its flag. */
function checked(settings: Settings, prefix: string): Settings {
  const { calls, serve, rules } = settings;
  const names = calls.map(({ name }) => name);
  const repeated = names.find((name, at) => names.indexOf(name) !== at);
  const request = calls.find((call) => "method" in call);
  if (calls.length < 2) throw new RaceProblem("A race needs at least two calls.");
  if (repeated !== undefined) throw new RaceProblem(`Two calls are named ${repeated}. Rename one.`);
  if (request !== undefined && !serve?.trim()) {
    throw new RaceProblem(
      `${request.name} is an HTTP request, so ${prefix}serve must give the command that starts the application on $PORT.`,
    );
  }
  if (request === undefined && serve !== undefined) {
    throw new RaceProblem(
      `No call is an HTTP request, so no server would be started. Remove ${prefix}serve, or start the server inside each command.`,
    );
  }
  for (const { name, text } of rules) {
    const { items, problems } = readScript(text);
    const why =
      problems[0]?.message ??
      markProblem(text, names) ??
      (items.filter(isStatement).length === 1 ? undefined : "a rule must be exactly one query");
    if (why !== undefined) throw new RaceProblem(`The rule "${name}": ${why}.`);
  }
  return settings;
}

/** A mark that is not replaced would leave its sample in the rule. */
function markProblem(text: string, names: readonly string[]): string | undefined {
  for (const [mark, of = "", column = ""] of text.matchAll(/\/\*\s*([^\s*]+)\.(\w+)\s*\*\/\S*/g)) {
    const isStatus = column.toLowerCase() === "status";
    const isMark = marksOf(mark).length > 0;
    if (!isStatus && !isMark) continue;
    if (!isStatus || findName(names, of) === undefined)
      return `${of}.${column} is not the status of a call`;
    if (marksOf(text).every((each) => each.of !== of)) {
      return `${of}.status needs a call name of letters, digits and _, and a sample value, as in /*ana.status*/0`;
    }
  }
  return undefined;
}

function located<Value>(place: string, read: () => Value): Value {
  try {
    return read();
  } catch (error) {
    throw error instanceof RaceProblem ? new RaceProblem(`${place}: ${error.message}`) : error;
  }
}
