import { listBuildErrors, readProjectBlocks } from "../blocks/project-blocks.ts";
import { readProjectManifest } from "../runs/manifest/manifest-file.ts";
import { loadProjectProvider } from "../runs/programs/provider.ts";
import { formatRunCounts } from "../runs/report/report.ts";
import { getRunStatuses, type RunStatus, runStates } from "../runs/status.ts";
import { printLine } from "../terminal.ts";

/** Prints which runs are stale and why, without executing any. Returns 1 if one is stale. */
export async function status({ json }: { readonly json: boolean }): Promise<number> {
  const runs = await withBlockErrors(
    await getRunStatuses(await readProjectManifest(), await loadProjectProvider()),
  );
  const exitCode = runs.some(({ state }) => state === "stale") ? 1 : 0;
  if (json) {
    printLine(JSON.stringify({ runs }, null, 2));
    return exitCode;
  }
  for (const { id, state, reasons } of runs) {
    printLine(`${state.padEnd("unverified".length)} ${id}`);
    for (const reason of reasons) printLine(`  ${reason.replaceAll("\n", "\n    ")}`);
  }
  const states = runs.map(({ state }) => state);
  const counts = formatRunCounts(runStates, states);
  printLine(`\n${counts}. Nothing was executed; \`receipts rerun\` verifies the results.`);
  return exitCode;
}

/** Marks the run of each new, changed or invalid code block as stale. */
async function withBlockErrors(runs: readonly RunStatus[]): Promise<readonly RunStatus[]> {
  const byId = new Map(runs.map((run) => [run.id, run]));
  for (const { id, message } of listBuildErrors(await readProjectBlocks()))
    byId.set(id, { id, state: "stale", reasons: [message, ...(byId.get(id)?.reasons ?? [])] });
  return [...byId.values()];
}
