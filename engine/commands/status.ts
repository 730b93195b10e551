import { printLine } from "@receipts/command-line/terminal.ts";
import { readManifest } from "../runs/manifest-file.ts";
import { providedByProject } from "../runs/provided-by-project.ts";
import { states, statusOfRuns } from "../runs/status.ts";
import { projectManifest } from "./project-manifest.ts";

/** Prints which runs are stale and why, without executing any. Returns 1 if one is stale. */
export async function status({ json }: { readonly json: boolean }): Promise<number> {
  await projectManifest();
  const runs = await statusOfRuns(await readManifest(), await providedByProject());
  const exitCode = runs.some(({ state }) => state === "stale") ? 1 : 0;
  if (json) {
    printLine(JSON.stringify({ runs }, null, 2));
    return exitCode;
  }
  for (const { id, state, reasons } of runs) {
    printLine(`${state.padEnd("unverified".length)} ${id}`);
    for (const reason of reasons) printLine(`  ${reason.replaceAll("\n", "\n    ")}`);
  }
  const counts = states.flatMap((wanted) => {
    const count = runs.filter(({ state }) => state === wanted).length;
    return count === 0 ? [] : [`${count} ${wanted}`];
  });
  const total = `${runs.length} ${runs.length === 1 ? "run" : "runs"}`;
  printLine(
    `\n${[total, ...counts].join(", ")}. Nothing was executed; \`receipts rerun\` verifies the results.`,
  );
  return exitCode;
}
