import type { RerunPlan } from "../rerun/rerun-plan.ts";
import { fetchText } from "../widget/load.ts";

/** A scenario that a reader may run, with the command and files of its deployed run. */
export type InterleavingDemo = {
  readonly id: string;
  readonly title: string;
  readonly plan: RerunPlan;
  /** The URL of the result of running these schedules on a server, if there is one. */
  readonly executed: string | undefined;
};

/** A demo's file contents by name: the published ones, and those that the reader has edited. */
export type Drafts = {
  readonly deployed: ReadonlyMap<string, string>;
  readonly edited: Map<string, string>;
};

export function getDraftText({ deployed, edited }: Drafts, name: string): string {
  return edited.get(name) ?? deployed.get(name) ?? "";
}

export function isScenario(name: string): boolean {
  return name.endsWith(".json");
}

/** Fetches a demo's inputs. Rejects if any of them cannot be fetched. */
export async function fetchDrafts({ plan }: InterleavingDemo): Promise<Drafts> {
  const texts = plan.inputs.map(async ({ name, url }): Promise<[string, string]> => {
    return [name, await fetchText(url, { cache: "no-cache" })];
  });
  return { deployed: new Map(await Promise.all(texts)), edited: new Map() };
}
