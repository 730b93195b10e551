import { mapRecordedSources } from "@receipts/formats/engine/recorded-sources.ts";
import { type PublishedCopy, readOrReport } from "./copy.ts";
import type { ManifestRun } from "./manifest.ts";
import { formatNames, sumsName } from "./names.ts";
import type { NotChecked } from "./report.ts";

/**
 * Returns the runs without the upgradable inputs of recorded runs, and inputs of historical ones, that have changed since:
 * those that `SHA256SUMS` does not list with the recorded digest. A file of that name must then belong to another run.
 */
export async function withoutChangedInputs(
  copy: PublishedCopy,
  runs: readonly ManifestRun[],
): Promise<readonly ManifestRun[]> {
  if (!runs.some(({ recorded }) => recorded)) return runs;
  // The check of the list reports a problem with reading it.
  const bytes = await readOrReport(copy, sumsName, { problems: [] });
  const lines = new Set(new TextDecoder().decode(bytes).split(/\r?\n/));
  return runs.map((run) => {
    if (!run.recorded) return run;
    const { historical, upgradable } = run.recorded;
    const mayChange = (name: string) => historical || upgradable.includes(name);
    const isListed = ({ name, sha256 }: ManifestRun["materials"][number]) =>
      lines.has(`${sha256}  sources/${name}`) || lines.has(`${sha256} *sources/${name}`);
    return { ...run, materials: run.materials.filter((it) => isListed(it) || !mayChange(it.name)) };
  });
}

/** Lists the recorded runs, each with the runs that depend on it. `published` is the result of `withoutChangedInputs`. */
export function listRecordedGaps(
  runs: readonly ManifestRun[],
  published: readonly ManifestRun[],
): NotChecked[] {
  const linked = runs.map((run) => ({
    ...run,
    materials: [...run.materials, ...run.withheld.map((name) => ({ name }))],
    products: [...run.products, ...(run.withheldOutputs ?? []).map((name) => ({ name }))],
  }));
  const sources = [...mapRecordedSources(linked)];
  return runs.flatMap(({ id, recorded, materials }, at) => {
    if (!recorded) return [];
    const readers = sources.flatMap(([other, ids]) =>
      other !== id && ids.includes(id) ? other : [],
    );
    const kept = new Set(published[at]?.materials);
    const changed = materials.filter((input) => !kept.has(input)).map(({ name }) => name);
    const sentences = [
      `Whether the command of ${id} gave its result: it is recorded, so the result is the publisher's word. Only its files were checked.`,
      changed.length > 0 &&
        `This copy has only the digests of the inputs that have changed since: ${formatNames(changed)}.`,
      readers.length > 0 && `These runs depend on it: ${readers.join(", ")}.`,
    ];
    return { gap: "recorded" as const, run: id, sentence: sentences.filter(Boolean).join(" ") };
  });
}
