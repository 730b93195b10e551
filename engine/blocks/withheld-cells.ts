import path from "node:path";
import type { Run } from "@receipts/formats/engine/manifest.ts";
import { quoteArgument } from "@receipts/formats/text/quote-argument.ts";
import { listWithheldNames } from "../paths/outputs.ts";
import { inRoot } from "../project.ts";
import { locate } from "./posts.ts";
import type { JoinedBlock } from "./project-blocks.ts";

/** Returns an error for each notebook whose page needs an output that is withheld, as after it has read a private file. */
export function formatWithheldCells(
  blocks: readonly JoinedBlock[],
  runs: readonly Run[],
): readonly string[] {
  return blocks.flatMap((block) => {
    const { id, cell } = block;
    const run = cell && runs.find((each) => each.id === id);
    const flags = (run ? listWithheldNames(run) : [])
      .filter((name) => name === "stdout.txt" || name.startsWith("cell-output-"))
      .map((name) => (name === "stdout.txt" ? name : path.relative(".", inRoot(id, name))))
      .map((file) => `--publish ${quoteArgument(file)}`);
    if (flags.length === 0) return [];
    return `${locate(block)}: the output of the cells is withheld, so the post cannot be built. If all that they print may be public, also in cells that hide their output, run: npx --no -- receipts accept ${id} ${flags.join(" ")}`;
  });
}
