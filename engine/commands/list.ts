import { getRunTitle } from "@receipts/formats/engine/manifest.ts";
import { readProjectManifest } from "../runs/manifest/manifest-file.ts";
import { formatCommand } from "../runs/report/format-command.ts";
import { printLine } from "../terminal.ts";

/** Prints each run's ID and command; as JSON, also its title, inputs, outputs and tools. */
export async function list({ json }: { readonly json: boolean }): Promise<number> {
  const { runs } = (await readProjectManifest()).manifest;
  if (json) {
    const entries = runs.map((run) => ({
      id: run.id,
      title: getRunTitle(run),
      directory: run.directory,
      command: run.command,
      inputs: run.materials.map(({ name }) => name),
      outputs: run.products.map(({ name }) => name),
      tools: run.tools ?? [],
    }));
    printLine(JSON.stringify({ runs: entries }, null, 2));
    return 0;
  }
  if (runs.length === 0) printLine("No runs. Add one with `receipts add ID -- COMMAND …`.");
  const width = Math.max(0, ...runs.map(({ id }) => id.length));
  for (const run of runs) printLine(`${run.id.padEnd(width)}  ${formatCommand(run)}`);
  return 0;
}
