import { existsSync, readFileSync } from "node:fs";
import type { ExecutionReport } from "@receipts/formats/engine/execution.ts";
import type { Run } from "@receipts/formats/engine/manifest.ts";
import { inRoot, root } from "../project.ts";
import { getRuntime } from "../runs/programs/runtime.ts";
import { getInstalledVersion } from "../runs/programs/tools.ts";
import type { RerunResult } from "../runs/report/rerun-result.ts";
import { getCommit } from "./commit.ts";
import { describeMachine } from "./machine.ts";

/** The content of `execution.json` without the digests of the published files. */
export type BuildExecution = Omit<ExecutionReport, "files">;

/** Returns the content of `execution.json`: times, machine, tools and the cost of each run. */
export function createExecutionReport(
  { after, executions, unavailable }: Pick<RerunResult, "after" | "executions" | "unavailable">,
  manifestSha256: string,
  { startedOn, packages }: { readonly startedOn: Date; readonly packages: readonly string[] },
): BuildExecution {
  return {
    schema: "receipts.execution/1",
    volatile: true,
    manifest: { sha256: manifestSha256 },
    commit: getCommit(root),
    startedOn: startedOn.toISOString(),
    finishedOn: new Date().toISOString(),
    runner: describeRunner(),
    tools: listToolVersions(
      after.runs.filter(({ recorded }) => !recorded),
      packages,
    ),
    runs: after.runs.flatMap(({ id }) => {
      const execution = executions.get(id);
      if (execution === undefined) return [];
      const { exitCode, usage, sandbox, software } = execution;
      return {
        id,
        exitCode,
        ...usage,
        peakMemoryBytes: usage.peakMemoryBytes ?? null,
        ...(sandbox && { sandbox }),
        ...(software && { software }),
      };
    }),
    notRun: after.runs.flatMap(({ id }) => {
      const reason = unavailable.get(id)?.reason;
      return reason === undefined ? [] : [{ id, reason }];
    }),
  };
}

function describeRunner(): ExecutionReport["runner"] {
  const { ImageOS, ImageVersion } = process.env;
  return {
    ...describeMachine(),
    image: ImageOS === undefined ? null : `${ImageOS} ${ImageVersion ?? ""}`.trim(),
    log: getWorkflowLogUrl(),
  };
}

/** Returns the URL of this workflow run's log, or `null` outside a workflow. */
export function getWorkflowLogUrl(): string | null {
  const { GITHUB_SERVER_URL, GITHUB_REPOSITORY, GITHUB_RUN_ID } = process.env;
  if (GITHUB_RUN_ID === undefined) return null;
  return `${GITHUB_SERVER_URL}/${GITHUB_REPOSITORY}/actions/runs/${GITHUB_RUN_ID}`;
}

/** Returns the versions of the runtime, of the build's packages and of the tools that runs declare. */
function listToolVersions(
  runs: readonly Run[],
  packages: readonly string[],
): ExecutionReport["tools"] {
  const { v8 = "unknown", icu = "unknown" } = process.versions;
  const runtime = getRuntime();
  const declared = new Set(
    runs.flatMap(({ tools: listToolVersions = [] }) => listToolVersions.map(({ name }) => name)),
  );
  return [
    runtime,
    // Bun imitates this version too.
    ...(runtime.name === "bun" ? [] : [{ name: "v8", version: v8 }]),
    { name: "icu", version: icu },
    ...packages.map((name) => ({ name, version: readPackageVersion(name) ?? "unknown" })),
    ...[...declared]
      .sort()
      .map((name) => ({ name, version: getInstalledVersion(name) ?? "unknown" })),
  ];
}

/** Returns the version of each program that the runs start, by name. */
export function getProgramVersions(runs: readonly Run[]): ReadonlyMap<string, string> {
  return new Map(
    runs.map(({ command: [name], tools: listToolVersions = [] }) => {
      const declared = listToolVersions.find((tool) => tool.name === name)?.version;
      return [name, readPackageVersion(name) ?? declared ?? "unknown"];
    }),
  );
}

/** Returns the version of a package of npm; undefined when the project has none of that name. */
function readPackageVersion(name: string): string | undefined {
  const file = inRoot("node_modules", name, "package.json");
  return existsSync(file)
    ? /"version": "([^"]+)"/.exec(readFileSync(file, "utf8"))?.[1]
    : undefined;
}
