import type { World } from "@receipts/command-line/world.ts";
import { tigerBeetleList } from "../admission/export/tigerbeetle.ts";
import { tlaModule } from "../admission/export/tla.ts";
import { judge } from "../admission/judge.ts";
import { searchBoundDefault } from "../limits.ts";
import { reportFaults } from "./refusal.ts";
import { readSources, readText } from "./sources.ts";
import { withCompiled } from "./with-compiled.ts";

type Options = {
  readonly paths: readonly string[];
  readonly batch: string;
  readonly to: "tla" | "tigerbeetle";
  readonly out: string | undefined;
};

/** Exports a decided batch for another tool and returns the exit status. */
export function exportBatch({ paths, batch: path, to, out }: Options, world: World): number {
  const reading = readSources(world.files, paths);
  if (!reading.ok) return reportFaults(world, reading.faults);
  const batch = readText(world.files, path);
  if (!batch.ok) return reportFaults(world, [batch.fault]);
  return withCompiled({ ...reading, batchPath: batch.source.path }, world, (compiled) => {
    const judged = judge(compiled, batch.source.text, { searchBound: searchBoundDefault });
    const text = to === "tla" ? tlaModule(judged, "Admission") : tigerBeetleList(judged);
    world.write([{ path: out, text }]);
    if (out === undefined) world.out(text);
    return 0;
  });
}
