import type { RerunPlan } from "../rerun/rerun-plan.ts";
import { fetchText } from "../widget/load.ts";

/** A scenario that a reader may run, with the command and files of its deployed run. */
export type InterleavingDemo = {
  readonly id: string;
  readonly title: string;
  readonly plan: RerunPlan;
  /** The address of the result of running these schedules on a server, if there is one. */
  readonly executed: string | undefined;
};

/** The texts of a demo by name: as they were fetched, and those that a reader has changed. */
export type Drafts = {
  readonly deployed: ReadonlyMap<string, string>;
  readonly edited: Map<string, string>;
};

export function textOf({ deployed, edited }: Drafts, name: string): string {
  return edited.get(name) ?? deployed.get(name) ?? "";
}

export function isScenario(name: string): boolean {
  return name.endsWith(".json");
}

/** Fetches the inputs of a demo. Rejects when one does not come. */
export async function fetchDrafts({ plan }: InterleavingDemo): Promise<Drafts> {
  const texts = plan.inputs.map(async ({ name, url }): Promise<[string, string]> => {
    return [name, await fetchText(url, { cache: "no-cache" })];
  });
  return { deployed: new Map(await Promise.all(texts)), edited: new Map() };
}
