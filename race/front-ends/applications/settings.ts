import { readPlainJson } from "@receipts/formats/json/plain-json.ts";
import * as z from "zod/mini";
import { RaceProblem } from "../../common/problem.ts";
import { findName, findPlaceholders } from "../../sql/placeholders.ts";
import { isStatement, readScript } from "../../sql/script.ts";
import {
  type CallSettings,
  type CommandSettings,
  type HeaderList,
  parseCall,
  parseHeader,
} from "./parse-call.ts";
import {
  parseRecordedCall,
  recordedCallSchema,
  recordingSchema,
  type SavedRecording,
} from "./recording.ts";
import "@receipts/formats/json/zod-messages.ts";

/** The application to test and the calls to run concurrently, as given on the command line or in a settings file. */
export type ApplicationSettings = {
  readonly title: string;
  readonly setup: string | undefined;
  readonly prepare: string | undefined;
  readonly serve: string | undefined;
  readonly calls: readonly CallSettings[];
  /** The command whose requests are raced instead of `calls`. */
  readonly scan?: CommandSettings;
  readonly rules: readonly { readonly name: string; readonly text: string }[];
  /** The names of log tables, in which the order of inserted rows does not matter. */
  readonly logs: readonly string[];
  /** The names of the tables that the default rule does not compare. */
  readonly ignoredTables?: readonly string[] | undefined;
  /** Whether to restart the servers for every interleaving. */
  readonly restart: boolean;
  /** The working directory of the commands, relative to the settings file. */
  readonly directory?: string | undefined;
  readonly recording?: SavedRecording | undefined;
};

/** The flags that describe an application. */
export type ApplicationFlags = {
  readonly setup?: string | undefined;
  readonly prepare?: string | undefined;
  readonly serve?: string | undefined;
  readonly scan?: string | undefined;
  readonly call: readonly string[];
  readonly header: readonly string[];
  readonly rule: readonly string[];
};

const stringMapSchema = z.record(z.string(), z.string());

const fileSchema = z.strictObject({
  title: z.optional(z.string()),
  directory: z.optional(z.string()),
  setup: z.optional(z.string()),
  prepare: z.optional(z.string()),
  serve: z.optional(z.string()),
  headers: z.optional(stringMapSchema),
  calls: z.record(z.string(), z.unknown()),
  rules: z.optional(stringMapSchema),
  logs: z.optional(z.array(z.string())),
  ignoreTables: z.optional(z.array(z.string())),
  restart: z.optional(z.boolean()),
  recording: z.optional(recordingSchema),
});

const requestSchema = z.strictObject({
  request: z.string(),
  headers: z.optional(stringMapSchema),
  body: z.optional(z.unknown()),
});

/** Reads the settings from flags. Throws a `RaceProblem` that names the flag. */
export function parseSettingsFlags({
  setup,
  prepare,
  serve,
  scan,
  call,
  header,
  rule,
}: ApplicationFlags): ApplicationSettings {
  const namedCalls = call.map((text) => {
    const [, name, rest = ""] = /^\s*([^\s:$/]+)\s*:\s*(.*)$/s.exec(text) ?? [];
    if (name !== undefined) return { name, rest };
    throw new RaceProblem(
      `--call '${text}': the call has no name. Write 'ana: POST /path' or 'ana: $ command'.`,
    );
  });
  const headers = header.map((text) => {
    const owner = namedCalls.find(
      ({ name }) => text.startsWith(`${name}:`) && text.includes(":", name.length + 1),
    );
    const line = owner === undefined ? text : text.slice(owner.name.length + 1);
    return { owner, header: withLocation(`--header '${text}'`, () => parseHeader(line)) };
  });
  const calls = namedCalls.map((namedCall) => {
    const callHeaders = [undefined, namedCall].flatMap((owner) =>
      headers.filter((entry) => entry.owner === owner),
    );
    return withLocation(`--call ${namedCall.name}`, () =>
      parseCall(
        namedCall.name,
        namedCall.rest,
        callHeaders.map((entry) => entry.header),
      ),
    );
  });
  const rules = rule.map((text) => ({ name: text.trim(), text }));
  const settings = { title: "", setup, prepare, serve, calls, rules, logs: [], restart: false };
  if (scan === undefined) return validateSettings(settings, "--");
  if (calls.length > 0) {
    throw new RaceProblem(
      "--call cannot be combined with --scan, which chooses the calls itself. Remove one of them.",
    );
  }
  if (!serve?.trim()) {
    throw new RaceProblem(
      "--scan sends requests to the application, so --serve must give the command that starts it on $PORT.",
    );
  }
  const command = { name: "--scan", command: scan, headers: headers.map((entry) => entry.header) };
  return validateSettings({ ...settings, scan: command }, "--");
}

/** Parses the text of a settings file. Throws a `RaceProblem` that names the file and the location. */
export function parseSettingsFile(path: string, text: string): ApplicationSettings {
  const json = readPlainJson(text);
  if (!json.ok) {
    const { line, column, message } = json.error;
    throw new RaceProblem(`${path}:${line}:${column}: ${message}`);
  }
  return withLocation(path, () => {
    const {
      title = "",
      headers = {},
      calls,
      rules = {},
      logs = [],
      ignoreTables,
      restart = false,
      ...commands
    } = parseWithSchema(fileSchema, json.value, "");
    const settings = {
      title,
      directory: commands.directory,
      recording: commands.recording,
      setup: commands.setup,
      prepare: commands.prepare,
      serve: commands.serve,
      calls: Object.entries(calls).map(([name, call]) => parseCallEntry(name, call, headers)),
      rules: Object.entries(rules).map(([name, sql]) => ({ name, text: sql })),
      logs,
      ...(ignoreTables && { ignoredTables: ignoreTables }),
      restart,
    };
    return validateSettings(settings, "");
  });
}

function parseCallEntry(
  name: string,
  entry: unknown,
  commonHeaders: Readonly<Record<string, string>>,
): CallSettings {
  const pointer = `/calls/${name}`;
  const mergeHeaders = (own: Readonly<Record<string, string>> = {}): HeaderList =>
    [commonHeaders, own]
      .flatMap(Object.entries)
      .map(([key, value]) => parseHeader(`${key}: ${value}`));
  if ("recorded" in Object(entry)) {
    const call = parseWithSchema(recordedCallSchema, entry, pointer);
    return withLocation(pointer, () => parseRecordedCall(name, call, mergeHeaders(call.headers)));
  }
  const { request, headers, body } = parseWithSchema(
    requestSchema,
    typeof entry === "string" ? { request: entry } : entry,
    pointer,
  );
  return withLocation(pointer, () => {
    const call = parseCall(name, request, mergeHeaders(headers));
    if (body === undefined) return call;
    if ("command" in call) throw new RaceProblem("a command has no body.");
    return {
      ...call,
      body: typeof body === "string" ? body : JSON.stringify(body, rejectBigInteger),
    };
  });
}

function rejectBigInteger(_: string, value: unknown): unknown {
  if (typeof value !== "bigint") return value;
  throw new RaceProblem(
    `${value} is too large for a body in JSON form. Give the whole body as a string.`,
  );
}

function parseWithSchema<Value>(
  schema: z.ZodMiniType<Value>,
  value: unknown,
  pointer: string,
): Value {
  const result = schema.safeParse(value);
  if (result.success) return result.data;
  const { path = [], message } = result.error.issues[0] ?? {};
  throw new RaceProblem(`${[pointer, ...path].join("/") || "/"}: ${message}`);
}

/**
 * Validates the settings. `prefix` is put before a setting's name in error messages: `--` for flags, and an empty
 * string for a settings file.
 */
function validateSettings(settings: ApplicationSettings, prefix: string): ApplicationSettings {
  const { calls, scan, prepare, serve, rules } = settings;
  const names = calls.map(({ name }) => name);
  const duplicateName = names.find((name, index) => names.indexOf(name) !== index);
  const request = calls.find((call) => "method" in call);
  if (scan === undefined && calls.length < 2)
    throw new RaceProblem("A race needs at least two calls.");
  if (duplicateName !== undefined)
    throw new RaceProblem(`Two calls are named ${duplicateName}. Rename one.`);
  if (request !== undefined && !serve?.trim()) {
    throw new RaceProblem(
      `${request.name} is an HTTP request, so ${prefix}serve must give the command that starts the application on $PORT.`,
    );
  }
  const withHeaders = calls.find(({ headers = [] }) => headers.length > 0);
  if (withHeaders !== undefined && !serve?.trim()) {
    throw new RaceProblem(
      `${withHeaders.name} has headers, which are added only to requests to the application that ${prefix}serve starts. Give ${prefix}serve, or remove the headers.`,
    );
  }
  if (prepare !== undefined && !serve?.trim()) {
    throw new RaceProblem(
      `${prefix}prepare sends requests to the application, so ${prefix}serve must give the command that starts it on $PORT. A command that needs no server belongs in ${prefix}setup.`,
    );
  }
  for (const { name, text } of rules) {
    const { items, problems } = readScript(text);
    const reason =
      problems[0]?.message ??
      findPlaceholderError(text, names) ??
      (items.filter(isStatement).length === 1 ? undefined : "a rule must be exactly one query");
    if (reason !== undefined) throw new RaceProblem(`The rule "${name}": ${reason}.`);
  }
  return settings;
}

/**
 * Returns an error message if a rule has an invalid placeholder. Such a placeholder would not be replaced, so the
 * query would silently use its sample value.
 */
function findPlaceholderError(text: string, names: readonly string[]): string | undefined {
  for (const [placeholder, callName = "", column = ""] of text.matchAll(
    /\/\*\s*([^\s*]+)\.(\w+)\s*\*\/\S*/g,
  )) {
    const isStatus = column.toLowerCase() === "status";
    const isPlaceholder = findPlaceholders(placeholder).length > 0;
    if (!isStatus && !isPlaceholder) continue;
    if (!isStatus || findName(names, callName) === undefined)
      return `${callName}.${column} is not the status of a call`;
    if (findPlaceholders(text).every((candidate) => candidate.transactionName !== callName)) {
      return `${callName}.status needs a call name of letters, digits and _, and a sample value, as in /*ana.status*/0`;
    }
  }
  return undefined;
}

/** Puts a location before the message of any `RaceProblem` that `read` throws. */
export function withLocation<Value>(location: string, read: () => Value): Value {
  try {
    return read();
  } catch (error) {
    throw error instanceof RaceProblem ? new RaceProblem(`${location}: ${error.message}`) : error;
  }
}
