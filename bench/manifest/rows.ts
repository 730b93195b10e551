import { spawnSync } from "node:child_process";
import type { Run } from "@receipts/formats/engine/manifest.ts";
import { execute, judge, readManifest } from "receipts/runs/index.ts";
import { forShortRuns } from "receipts/runs/starting/index.ts";
import { inRoot } from "../../scripts/paths.ts";
import { bundlePrograms } from "../../scripts/programs/kept-bundles.ts";
import { asProgram } from "../../scripts/programs/provided.ts";
import { type Found, type Part, paired, type Sample } from "../harness/part.ts";
import { inTurnsByClock, processorTime } from "../harness/timing.ts";

const sampleRun = "admission/escrow";

/** What the fresh folder, the permissions and the comparison add to the bundled program by itself. */
export const overheadPart: Part = {
  name: "overhead",
  figures: [
    {
      id: "manifest/overhead",
      title: {
        en: "executing and comparing one run",
        ja: "行の実行と判定",
      },
      unit: "ms",
      better: "less",
      reference: { en: "the bundled program alone", ja: "まとめたプログラムだけ" },
      target: { of: "excess", limit: 150 },
    },
  ],
  async measure(rounds): Promise<Found> {
    const row = await sample();
    const [whole, alone] = await inTurnsByClock(
      [() => executing(row), () => running(row)],
      rounds * 2,
    );
    return { figures: { "manifest/overhead": paired(whole, alone) } };
  },
};

/** One pass over all rows, as a person starts it. */
export const passesPart: Part = {
  name: "passes",
  slow: true,
  roundsMax: 3,
  figures: [
    {
      id: "manifest/all-once",
      title: {
        en: "`npm run rerun` on the whole manifest, CPU time",
        ja: "`npm run rerun`：全行を一度（CPU 時間）",
      },
      unit: "s",
      better: "less",
      reference: {
        en: "the same number of empty Node processes, run in sequence",
        ja: "何もしない Node を同じ数だけ順に起動",
      },
      target: { of: "value", limit: 85 },
    },
  ],
  async measure(rounds): Promise<Found> {
    const { manifest } = await readManifest();
    const seconds = (...args: readonly string[]) =>
      processorTime([process.execPath, ...args], inRoot()) / 1000;
    const samples: Sample[] = [];
    for (let round = 0; round < rounds; round += 1) {
      const reference = manifest.runs.reduce((sum) => sum + seconds("-e", "0"), 0);
      samples.push({ value: seconds("scripts/rerun.ts"), reference });
    }
    return { figures: { "manifest/all-once": samples } };
  },
};

type Row = { readonly run: Run; readonly program: string; readonly text: string };

async function sample(): Promise<Row> {
  const { manifest, text } = await readManifest();
  const run = manifest.runs.find(({ id }) => id === sampleRun);
  const program = (await bundlePrograms(["yichus"])).get("yichus");
  if (run === undefined || program === undefined)
    throw new Error(`there is no ${sampleRun} to run`);
  return { run, program, text };
}

/** Executes a row as a pass does. Throws unless it gives the accepted results. */
async function executing({ run, program, text }: Row): Promise<void> {
  const { verdict } = await judge(run, await execute(run, asProgram(program)), text);
  if (verdict !== "good") throw new Error(`${run.id} is ${verdict}`);
}

/** Runs a row's program without the engine. The last `--result` wins, which keeps the file out of the sources. */
function running({ run, program }: Row): void {
  const elsewhere = ["--result", inRoot("build", "bench-result.json")];
  const args = [...forShortRuns, program, ...run.command.slice(1), ...elsewhere];
  const { status } = spawnSync(process.execPath, args, { cwd: inRoot(run.directory) });
  if (status !== run.exitCode) throw new Error(`${run.id} ended with ${status}`);
}
