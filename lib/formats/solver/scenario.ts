import * as z from "zod/mini";
import { type ExactJson, readExactJson } from "../json/exact-json.ts";
import { escapePointerToken } from "../json/json-pointer.ts";
import { parsePlainJson } from "../json/plain-json.ts";
import type { Result } from "../result.ts";
import { type BatchOperation, decodeOperations } from "./batch.ts";
import "../json/zod-messages.ts";

/**
 * The SQL that runs a scenario's steps on a real PostgreSQL server. `steps` maps each operation id to the statements
 * of each of its steps. `observe` maps the name of each cell (a variable that the operations share) to a query that
 * returns the cell's value as JSON. Statements run one at a time, so that a blocked statement can be detected.
 */
const databaseSchema = z.strictObject({
  /** Statements that create the tables, run before each schedule in a separate schema. */
  setup: z.array(z.string()),
  steps: z.record(z.string(), z.array(z.array(z.string()))),
  observe: z.record(z.string(), z.string()),
});

export type ScenarioDatabase = z.infer<typeof databaseSchema>;

/** A set of concurrent operations to check. Numbers are parsed without losing precision. */
export type Scenario = {
  readonly operations: readonly BatchOperation[];
  /** Initial cell values by name, which override those in the cells' definitions. */
  readonly initial: ReadonlyMap<string, ExactJson>;
  /** Names of the properties to check; `undefined` for all. */
  readonly properties: readonly string[] | undefined;
};

type ScenarioProblem = {
  /** An RFC 6901 pointer into the scenario. */
  readonly pointer: string;
  /** The one-based position of a syntax error. It is undefined for other problems. */
  readonly position: { readonly line: number; readonly column: number } | undefined;
  readonly message: string;
};

export type DecodedScenario = Result<Scenario, ScenarioProblem>;

const fields = ["schema", "operations", "initial", "properties", "database"];

/** Parses a scenario. If anything in it is invalid, the whole scenario is rejected with the first problem. */
export function decodeScenario(text: string): DecodedScenario {
  const parsed = readExactJson(text);
  if (!parsed.ok) {
    const { message, line, column } = parsed.error;
    return { ok: false, error: { pointer: "", position: { line, column }, message } };
  }
  const json = parsed.value;
  if (!(json instanceof Map)) return createFailure("", "expected an object with operations");
  for (const key of json.keys()) {
    if (!fields.includes(key)) {
      const pointer = `/${escapePointerToken(key)}`;
      return createFailure(
        pointer,
        `unknown field ${JSON.stringify(key)}; a scenario has ${fields.join(", ")}`,
      );
    }
  }
  if (json.get("schema") !== "yichus.scenario/1") {
    return createFailure("/schema", 'expected "yichus.scenario/1"');
  }
  const operations = decodeOperations(json.get("operations") ?? null, "/operations");
  if (!operations.ok) return { ok: false, error: operations.error };
  const initial = json.get("initial") ?? new Map();
  if (!(initial instanceof Map))
    return createFailure("/initial", "expected an object that maps cell names to values");
  const properties = parseNames(json.get("properties"));
  if (properties === "invalid") return createFailure("/properties", "expected an array of names");
  return { ok: true, value: { operations: operations.value, initial, properties } };
}

/** Returns the `database` section of a scenario, if it has one. Throws a Zod error or a SyntaxError. */
export function parseScenarioDatabase(text: string): ScenarioDatabase | undefined {
  const json = parsePlainJson(text);
  const { database } = z.object({ database: z.optional(databaseSchema) }).parse(json);
  return database;
}

function parseNames(json: ExactJson | undefined): readonly string[] | undefined | "invalid" {
  if (json === undefined) return undefined;
  if (!Array.isArray(json)) return "invalid";
  const names = json.filter((name) => typeof name === "string");
  return names.length === json.length ? names : "invalid";
}

function createFailure(pointer: string, message: string): DecodedScenario {
  return { ok: false, error: { pointer, position: undefined, message } };
}
