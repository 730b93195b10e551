import type { PlannedFile, RerunPlan } from "../rerun/rerun-plan.ts";
import { fetchText } from "../widget/load.ts";

/** A scenario that a reader may run, with the command and files of its deployed run. */
export type InterleavingDemo = {
  readonly id: string;
  readonly title: string;
  /** The inputs have no digests. The lab does not compare them, and they would add a kilobyte to the page. */
  readonly plan: Pick<RerunPlan, "args" | "outputs"> & {
    readonly inputs: readonly Omit<PlannedFile, "sha256">[];
  };
  /** The URL of the result of running this scenario's schedules on a PostgreSQL server, if there is one. */
  readonly serverResultUrl: string | undefined;
};

/** A demo's file contents by name: the published ones, and those that the reader has edited. */
export type DemoDrafts = {
  readonly published: ReadonlyMap<string, string>;
  readonly edited: Map<string, string>;
};

export function getDraftText({ published, edited }: DemoDrafts, name: string): string {
  return edited.get(name) ?? published.get(name) ?? "";
}

export function isScenario(name: string): boolean {
  return name.endsWith(".json");
}

/** Fetches a demo's inputs. Rejects if any of them cannot be fetched. */
export async function fetchDrafts(
  { plan }: InterleavingDemo,
  edited: DemoDrafts["edited"],
): Promise<DemoDrafts> {
  const texts = plan.inputs.map(async ({ name, url }): Promise<[string, string]> => {
    return [name, await fetchText(url, { cache: "no-cache" })];
  });
  return { published: new Map(await Promise.all(texts)), edited };
}
