import type { Run } from "@receipts/formats/engine/manifest.ts";

type Entry = Pick<Run, "id" | "materials">;

/** Returns a warning that names the runs which no page shows. A run that a shown one reads from counts as shown. */
export function formatUnshownWarning(
  runs: readonly Entry[],
  shown: ReadonlySet<string>,
): string | undefined {
  const inputs = new Map(runs.map(({ id, materials }) => [id, materials]));
  const needed = new Set(shown);
  for (const id of needed) for (const { from } of inputs.get(id) ?? []) if (from) needed.add(from);
  const ids = runs.map(({ id }) => id).filter((id) => !needed.has(id));
  if (ids.length === 0) return undefined;
  return `No page shows the ${ids.length === 1 ? "run" : "runs"} ${ids.join(", ")}, but the site publishes every run with its inputs and outputs. To leave a run out, such as a draft's, keep it on another branch, or run: npx --no -- receipts remove ${ids.length === 1 ? ids[0] : "ID"}`;
}
