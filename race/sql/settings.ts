import { findHazards, type Hazard } from "./hazards.ts";
import { normalizeSql, readNames } from "./tokens.ts";

/** What a text may change in its session's settings. */
export type SettingChanges = {
  /** The first isolation level that it names. */
  readonly namedLevel: string | undefined;
  /** What it does to the session's default isolation level. */
  readonly defaultLevel: "set" | "reset" | "kept";
  /** The timeouts that it may enable. */
  readonly timeouts: readonly Hazard[];
};

const levelNamePattern =
  /isolation\W+(?:level\W+|to\W+)?(read\W+\w*committed|repeatable\W+read|serializable)/i;

const setLevelPattern =
  /default_transaction_isolation\W+(?:to\W+)?(?:read|repeatable|serializable)|\bcharacteristics\b[^;]*\bisolation\b/i;

const resetLevelPattern = /\b(?:reset|discard)\s+(?:all|default_transaction_isolation)\b/;

const plainBeginPattern = /^(?:begin|start)(?:\s+(?:work|transaction))?(?:\s+read\s+write)?$/;

/** Matches the setting of a timeout to 0, which disables it. */
const clearedTimeoutPattern = /(\w+_timeout)\W+(?:to\W+)?0(?![.\d])/gi;

/** Reads a statement, or the startup parameters of a connection. `set_config` may take its arguments from `values`. */
export function findSettingChanges(text: string, values: readonly unknown[]): SettingChanges {
  const source = text.includes("set_config") ? `${text} ${values.join(" ")}` : text;
  if (!/timeout|isolation|reset|discard/i.test(source))
    return { namedLevel: undefined, defaultLevel: "kept", timeouts: [] };
  const hazards = findHazards(source.replace(clearedTimeoutPattern, ""), new Map());
  const unlessReset = setLevelPattern.test(source) ? "set" : "kept";
  return {
    namedLevel: findLevelNames(source)[0],
    defaultLevel: resetLevelPattern.test(normalizeSql(source)) ? "reset" : unlessReset,
    timeouts: [...hazards].filter((hazard) => hazard.endsWith("timeout")),
  };
}

export function clearsLockTimeout(text: string): boolean {
  return [...text.matchAll(clearedTimeoutPattern)].some(
    ([, name]) => name?.toLowerCase() === "lock_timeout",
  );
}

/** Returns whether a text gives its transaction an isolation level, a mode or a setting as it begins. */
export function configuresTransaction(text: string): boolean {
  const statements = normalizeSql(text).split(";");
  const [first = "", ...rest] = statements.map((statement) => statement.trim()).filter(Boolean);
  if (!/^(?:begin|start|set\s+transaction)\b/.test(first)) return false;
  return rest.length > 0 || !plainBeginPattern.test(first);
}

/** Returns the word after SET in a SET statement. */
export function getSettingName(text: string): string | undefined {
  return readNames(text)[1];
}

/** Returns every isolation level that a text names. */
export function findLevelNames(text: string): readonly string[] {
  return [...text.matchAll(new RegExp(levelNamePattern, "gi"))].map(([, level = ""]) =>
    normalizeLevel(level),
  );
}

/** Returns the usual spelling of a level. PostgreSQL treats READ UNCOMMITTED as READ COMMITTED. */
export function normalizeLevel(level: string): string {
  return level.toLowerCase().replace(/\W+/, " ").replace("uncommitted", "committed");
}
