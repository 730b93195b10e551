import type { FileChange, RunChange, ValueChange } from "./changes.ts";

/** The kinds of change that are summarized above the full list, most important first. */
export const headlines = ["verdict", "band", "balance"] as const;

export const headings: Readonly<Record<(typeof headlines)[number], string>> = {
  verdict: "Changed verdicts",
  band: "Changed escrow intervals",
  balance: "Changed balances",
};

/** Returns a run's changes of one kind, each with its file. */
export function placesOfKind(
  { results }: RunChange,
  kind: ValueChange["kind"],
): readonly { readonly file: FileChange; readonly place: ValueChange }[] {
  return results.flatMap((file) =>
    file.diff.as === "places"
      ? file.diff.places.filter((it) => it.kind === kind).map((place) => ({ file, place }))
      : [],
  );
}

/** Returns a summary such as `2 runs: 1 changed, 1 new; 3 verdicts changed, 12 balances changed.` */
export function tallyOf(changes: readonly RunChange[]): string {
  const isNew = changes.filter(({ verdict }) => verdict === "unknown").length;
  const counts = headlines.flatMap((kind) => {
    const count = changes.reduce((sum, change) => sum + placesOfKind(change, kind).length, 0);
    if (count === 0) return [];
    const noun = kind === "band" ? "escrow interval" : kind;
    return `${count} ${count === 1 ? noun : `${noun}s`} changed`;
  });
  const runs = `${changes.length} ${changes.length === 1 ? "run" : "runs"}`;
  return `${runs}: ${changes.length - isNew} changed, ${isNew} new${counts.length === 0 ? "" : `; ${counts.join(", ")}`}.`;
}
