/** The fields of a run that decide whether it depends on a recorded one. */
type LinkedRun = {
  readonly id: string;
  readonly directory: string;
  readonly recorded?: unknown;
  readonly materials: readonly { readonly name: string; readonly from?: string | undefined }[];
  readonly products: readonly { readonly name: string }[];
};

/**
 * Returns, for each run whose result rests on recorded ones, the IDs of those: itself if it is recorded, and the runs
 * that it reads from, directly or not. Reading an output's copy, in its place or in `accepted/`, counts too.
 */
export function mapRecordedSources(
  runs: readonly LinkedRun[],
): ReadonlyMap<string, readonly string[]> {
  const sources = new Map<string, readonly string[]>();
  for (const recorded of runs.filter((run) => run.recorded)) {
    const reached = new Set([recorded]);
    for (const writer of reached) {
      sources.set(writer.id, [...(sources.get(writer.id) ?? []), recorded.id]);
      const copies = listCopies(writer);
      for (const run of runs) {
        if (run.materials.some(({ name, from }) => from === writer.id || copies.has(name)))
          reached.add(run);
      }
    }
  }
  return sources;
}

function listCopies({ id, directory, products }: LinkedRun): ReadonlySet<string> {
  const names = products.map(({ name }) => name);
  return new Set([
    ...names.map((name) => (directory === "." ? name : `${directory}/${name}`)),
    ...[...names, "stdout.txt", "stderr.txt"].map((name) => `accepted/${id}/${name}`),
  ]);
}
