import type { CommandContext } from "@receipts/command-line/context.ts";
import { decideBatch } from "../admission/decide-batch.ts";
import { exportTigerBeetle } from "../admission/export/tigerbeetle.ts";
import { exportTlaModule } from "../admission/export/tla.ts";
import { searchBoundDefault } from "../limits.ts";
import { readSources, readText } from "./sources.ts";
import { reportErrors } from "./task-result.ts";
import { withCompiled } from "./with-compiled.ts";

type ExportOptions = {
  readonly paths: readonly string[];
  readonly batch: string;
  readonly to: "tla" | "tigerbeetle";
  readonly out: string | undefined;
};

/** Exports a decided batch for another tool and returns the exit status. */
export function exportBatch(
  { paths, batch: path, to, out }: ExportOptions,
  context: CommandContext,
): number {
  const loaded = readSources(context.files, paths);
  if (!loaded.ok) return reportErrors(context, loaded.error);
  const batch = readText(context.files, path);
  if (!batch.ok) return reportErrors(context, [batch.error]);
  return withCompiled(
    { sources: loaded.value, batchPath: batch.value.path },
    context,
    (compiled) => {
      const batchDecision = decideBatch(compiled, batch.value.text, {
        searchBound: searchBoundDefault,
      });
      const text =
        to === "tla"
          ? exportTlaModule(batchDecision, "Admission")
          : exportTigerBeetle(batchDecision);
      context.write([{ path: out, text }]);
      if (out === undefined) context.out(text);
      return 0;
    },
  );
}
