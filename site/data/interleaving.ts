import type { Run } from "@receipts/formats/engine/manifest.ts";
import {
  type ExecutedSchedules,
  executedSchedulesSchema,
} from "@receipts/formats/ledger/executed-schedules.ts";
import {
  type InterleavingResult,
  interleavingSchema,
} from "@receipts/formats/solver/interleaving.ts";
import { parseScenarioDatabase, type ScenarioDatabase } from "@receipts/formats/solver/scenario.ts";
import { failBuild } from "./fail-build.ts";
import { loadDocument } from "./outputs.ts";
import { readRepositoryFile } from "./repository.ts";
import { findOutputName, getRun, getRuns } from "./runs.ts";

export type LoadedInterleaving = {
  readonly run: Run;
  readonly interleaving: InterleavingResult;
  /** The name of the output file that holds the result. */
  readonly outputName: string;
  /** The results of executing the same schedules on PostgreSQL, or undefined if no run did so. */
  readonly executed:
    | {
        readonly run: Run;
        readonly schedules: ExecutedSchedules;
        readonly outputName: string;
        /** Maps each step to its SQL statements. */
        readonly database: ScenarioDatabase;
      }
    | undefined;
};

/**
 * Loads the result of a model checker run (`yichus interleave`). If another run executed its schedules on PostgreSQL,
 * loads that result too.
 */
export function loadInterleaving(id: string, location?: string): LoadedInterleaving {
  const { run } = getRun(id, location);
  const interleaving = loadDocument(
    run,
    { name: "yichus.interleaving/1", schema: interleavingSchema },
    location,
  );
  const outputName = findOutputName(run, "yichus.interleaving/1") ?? "";
  const [group, ...name] = id.split("/");
  const executionRun = getRuns().find(
    (entry) => entry.run.id === [group, "executed", ...name].join("/"),
  );
  if (executionRun === undefined) return { run, interleaving, outputName, executed: undefined };
  const schedules = loadDocument(
    executionRun.run,
    { name: "evenly.schedules/1", schema: executedSchedulesSchema },
    location,
  );
  const scenario = `${run.directory}/${interleaving.scenario.path}`;
  const database = parseScenarioDatabase(readRepositoryFile(scenario) ?? "{}");
  if (database === undefined) return failBuild(location, `${scenario} says nothing of a database`);
  const executed = {
    run: executionRun.run,
    schedules,
    outputName: findOutputName(executionRun.run, "evenly.schedules/1") ?? "",
    database,
  };
  return { run, interleaving, outputName, executed };
}

/** Finds the file and line that define an operation's handler. */
export function findHandlerLocation(
  { materials }: Run,
  operation: string,
): { readonly path: string; readonly line: number } | undefined {
  for (const { name } of materials) {
    if (!name.endsWith(".bosatsu")) continue;
    const lines = readRepositoryFile(name)?.split("\n") ?? [];
    const index = lines.findIndex((line) => line.startsWith(`def ${operation}(`));
    if (index >= 0) return { path: name, line: index + 1 };
  }
  return undefined;
}
