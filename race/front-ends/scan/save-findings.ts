import { isUtf8 } from "node:buffer";
import {
  accessSync,
  constants,
  mkdirSync,
  readdirSync,
  realpathSync,
  rmSync,
  writeFileSync,
} from "node:fs";
import { isAbsolute, join, relative } from "node:path";
import { joinScalarLists } from "@receipts/formats/solver/race.ts";
import { isBroken } from "@receipts/formats/solver/race-graph.ts";
import { getErrorMessage } from "@receipts/formats/text/error-message.ts";
import { RaceProblem } from "../../common/problem.ts";
import { hasError } from "../../result/verdict.ts";
import { isTimeZone, type RecordedCall, type SavedRecording } from "../applications/recording.ts";
import { removeLoginSecret } from "./login-header.ts";
import type { SavedState } from "./saved-states.ts";
import {
  formatShownRoutes,
  hasOtherStatus,
  isFinding,
  type RacedRequest,
  type ScannedRace,
  type ScanResult,
} from "./scan-result.ts";
import { findSkippedWrites } from "./skipped-writes.ts";

type SavedOptions = Pick<
  SavedRecording,
  "levels" | "preemptions" | "runs" | "steps" | "ignoreOrder"
>;

/** The tables in which migration tools record their progress. Old rows there would make later migrations run twice. */
const migrationTablePattern =
  /migrat|alembic_version|schema_history|schema_?version|db_version|databasechangelog|sequelizemeta/i;

const nameCharactersMax = 100;

/** Throws unless `directory` is empty or can be created. Leaves nothing behind. */
export function assertSaveDirectory(directory: string): void {
  withDirectory(directory, (created) => {
    if (created !== undefined) return rmSync(created, { recursive: true });
    accessSync(directory, constants.W_OK);
    if (readdirSync(directory).length > 0)
      throw new RaceProblem(`--save ${directory}: the directory is not empty. Name a new one.`);
  });
}

/** Writes a finding as a settings file, readable only by the user, and returns its path. */
export function saveFinding(
  scan: ScanResult,
  race: ScannedRace,
  directory: string,
  options: SavedOptions,
): string {
  return withDirectory(directory, () => {
    const workingDirectory = relative(realpathSync.native(directory), process.cwd()) || ".";
    const name = findFreeName(directory, race);
    const file = toSettingsFile(scan, race, workingDirectory, options);
    const text = `${joinScalarLists(JSON.stringify(file, null, 2))}\n`;
    writeFileSync(`${directory}/${name}`, text, { flag: "wx", mode: 0o600 });
    return join(directory, name);
  });
}

/** Returns a message that lists the saved findings. */
export function formatSavedFindings(scan: ScanResult, paths: readonly string[]): string {
  if (paths.length === 0) return "\nNo finding, so nothing was saved.\n";
  const lines = paths.map((path) => `  yichus race ${path}\n`);
  const notes = new Set(scan.races.filter(isFinding).flatMap((race) => getNotes(scan, race)));
  return `\nTo race a finding again:\n${lines.join("")}These files contain the requests and all rows, which may include tokens and passwords. Review them before you commit them.\n${[...notes].join("")}`;
}

/** Creates the directory, and passes the outermost new one to `work`. */
function withDirectory<Value>(
  directory: string,
  work: (created: string | undefined) => Value,
): Value {
  try {
    return work(mkdirSync(directory, { recursive: true, mode: 0o700 }));
  } catch (error) {
    if (error instanceof RaceProblem) throw error;
    throw new RaceProblem(`--save ${directory}: cannot be written: ${getErrorMessage(error)}.`);
  }
}

function findFreeName(directory: string, { requests }: ScannedRace): string {
  const words = formatShownRoutes(requests).toLowerCase().match(/\w+/g) ?? [];
  const stem = words.join("-").slice(0, nameCharactersMax);
  const taken = readdirSync(directory);
  for (let count = 1; ; count += 1) {
    const name = `${stem}${count === 1 ? "" : `-${count}`}.json`;
    if (!taken.includes(name)) return name;
  }
}

function toSettingsFile(
  { origin }: ScanResult,
  { requests, state, result, verdict, needsRestart }: ScannedRace,
  directory: string,
  options: SavedOptions,
) {
  const { setup, prepare, serve, rules, logs, ignoredTables, restart } = origin.getSettings(state);
  // A rule that is false without concurrency was not checked.
  const checked = rules.filter(({ name }) => result?.rules.some((rule) => rule.name === name));
  const statuses = requests.map(({ status }) => status);
  const correctOutcomes = (result?.levels ?? [])
    .flatMap(({ outcomes }) => outcomes)
    .filter((outcome) => !isBroken(outcome) && !hasError(outcome));
  const { timeZone } = new Intl.DateTimeFormat().resolvedOptions();
  const recording: SavedRecording = {
    verdict: verdict === "broken" ? verdict : "differs",
    ...options,
    recordedAt: requests[0].recordedAt,
    timeZone: isTimeZone(timeZone) ? timeZone : undefined,
    // The setup provides a path again, and the old one may be gone.
    values: Object.fromEntries([...origin.values].filter(([, value]) => !isAbsolute(value))),
    changedTables: requests[0].ownTables.filter((name) =>
      result?.tables.some((table) => table.name === name),
    ),
    hasRejection: hasOtherStatus(correctOutcomes, statuses),
    skippedWrites: result && findSkippedWrites(result),
    ...toSavedState(state, origin.initial),
  };
  return {
    title: formatShownRoutes(requests),
    directory,
    setup,
    prepare,
    serve,
    calls: { A: toRecordedCall(requests[0]), B: toRecordedCall(requests[1]) },
    rules: Object.fromEntries(checked.map(({ name, text }) => [name, text])),
    logs,
    ignoreTables: ignoredTables,
    restart: restart || needsRestart,
    recording,
  };
}

function toRecordedCall({ method, path, headers, body, status }: RacedRequest): RecordedCall {
  return {
    recorded: `${method} ${path}`,
    headers: Object.fromEntries(removeLoginSecret(headers)),
    ...(isUtf8(Buffer.from(body))
      ? { body: body.toString() }
      : { base64: body.toString("base64") }),
    status,
  };
}

function toSavedState(
  { schema, rows, sequences }: SavedState,
  initial: SavedState,
): Pick<SavedRecording, "schema" | "tables" | "sequences"> {
  const { dump, definition } = schema;
  const isOwnSchema = schema === initial.schema;
  const isLeftToSetup = (name: string) =>
    isOwnSchema && migrationTablePattern.test(name) && rows.get(name) === initial.rows.get(name);
  const tables = definition.tables
    .filter(({ name }) => !isLeftToSetup(name))
    .map(({ name, columns, generated }) => {
      const toStored = <Value>(values: readonly Value[]) =>
        values.filter((_, index) => !generated[index]);
      return [name, { columns: toStored(columns), rows: (rows.get(name) ?? []).map(toStored) }];
    });
  const positions = [...sequences].filter(
    ([name, position]) =>
      !(
        isOwnSchema &&
        migrationTablePattern.test(name) &&
        position === initial.sequences.get(name)
      ),
  );
  return {
    schema: isOwnSchema || !dump.ok ? undefined : dump.value,
    tables: Object.fromEntries(tables),
    sequences: Object.fromEntries(positions),
  };
}

function getNotes({ origin }: ScanResult, { state }: ScannedRace): readonly string[] {
  const { setup, prepare, serve } = origin.getSettings(state);
  return [
    state.schema !== origin.initial.schema &&
      "The schema changed during the scan, so it was saved too, and later migrations will not reach it. To avoid that, create all tables in --setup.\n",
    [setup, prepare, serve].some((command) => command?.includes(`${process.cwd()}/`)) &&
      "The commands contain an absolute path. Make it relative before you use the files on another machine.\n",
  ].filter((note) => note !== false);
}
