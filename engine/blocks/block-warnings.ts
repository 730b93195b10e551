import type { Run } from "@receipts/formats/engine/manifest.ts";
import { quoteLines } from "../runs/comparison/finding.ts";
import type { Execution } from "../runs/execution/execution.ts";
import { withPostLines } from "./post-lines.ts";
import { getNoun, locate } from "./posts.ts";
import type { JoinedBlock } from "./project-blocks.ts";

type Executions = ReadonlyMap<string, Execution>;

/** A warning only counts the further lines of standard error. */
const warningLinesMax = 20;

/** Warns of each block that succeeded and wrote to standard error, as `seq 1 ten | wc -l` does. */
export function formatStderrWarnings(
  executions: Executions,
  blocks: readonly JoinedBlock[],
): readonly string[] {
  return blocks.flatMap((block) => {
    const text = executions.get(block.id)?.discardedStderr?.toString().trimEnd();
    if (!text) return [];
    const lines = text.split("\n");
    const more = lines.splice(warningLinesMax).length;
    const quotation = quoteLines(more === 0 ? lines : [...lines, `… and ${more} more`]);
    return `${locate(block)}: warning: the ${getNoun(block)} ${block.id} wrote to standard error. Check its result:\n${withPostLines(quotation, block.id, blocks)}`;
  });
}

/** Warns of each block that seems to be written as a cell: it relies on its last expression, or on state that later blocks lack. */
export function formatCellLikeWarnings(
  executions: Executions,
  blocks: readonly JoinedBlock[],
  runs: readonly Run[],
): readonly string[] {
  return blocks.flatMap((block) => {
    const { id, script, cell } = block;
    const [run, execution] = [runs.find((each) => each.id === id), executions.get(id)];
    if (cell || run === undefined || execution?.exitCode !== run.exitCode) return [];
    const { stdout, stderr, products, deletedInputs = [] } = execution;
    const hasResult = stdout.length + stderr.length + products.size > 0;
    const isUsed = runs.some((other) => other !== run && readsFile(other, script));
    const changed = [...(run.modifiedInputs ?? []), ...deletedInputs];
    const subject = `${locate(block)}: warning: the block ${id}`;
    const advice = `write the post as a notebook: put "receipt: ID" in its front matter, and start each cell with a fence such as \`\`\`{python}`;
    if (changed.length > 0)
      return `${subject} changes, moves or deletes its input ${changed.join(", ")}, but other blocks still get the original. To share that change, ${advice}`;
    if (hasResult || isUsed) return [];
    return `${subject} prints and writes nothing, and no other run uses it. Print its result. To share its names with later code, or to show Python's last expression, ${advice}`;
  });
}

function readsFile({ materials, unread = [] }: Run, file: string): boolean {
  return materials.some(({ name }) => name === file) && !unread.includes(file);
}
