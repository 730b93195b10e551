import type { SourceText } from "../../workers/editor-messages.ts";
import { fetchText } from "../widget/load.ts";
import { generateBatch } from "./generate-batch.ts";
import type { WorkbenchPlan } from "./plan.ts";
import { applyPreparedEdit, type PreparedEdit, preparedEdits } from "./prepared-edits.ts";
import {
  defaultSearchBound,
  type WorkbenchSettings,
  type WorkbenchTab,
  workbenchTabs,
} from "./settings.ts";

export type TabTexts = Readonly<Record<WorkbenchTab, string>>;

/** One way in which the inputs differ from those of the published run. */
export type InputChange = WorkbenchTab | "generated" | "search bound";

export type WorkbenchInputs = {
  readonly sources: readonly SourceText[];
  readonly batch: SourceText;
  readonly changes: readonly InputChange[];
};

const generatedPath = "batch-generated.json";

export async function fetchTexts({ files }: WorkbenchPlan): Promise<TabTexts> {
  const requests = workbenchTabs.map((tab) => fetchText(files[tab].url, { cache: "no-cache" }));
  const [batch = "", spec = "", policy = "", handlers = "", ledger = ""] =
    await Promise.all(requests);
  return { batch, spec, policy, handlers, ledger };
}

/** Returns a tab's text before any edit: the published text, or the generated batch if the generator is selected. */
export function getOriginalText(
  tab: WorkbenchTab,
  { generatorParams }: WorkbenchSettings,
  publishedTexts: TabTexts,
): string {
  return tab === "batch" && generatorParams !== undefined
    ? generateBatch(generatorParams)
    : publishedTexts[tab];
}

/** Returns the inputs of a run, and how they differ from the published ones. */
export function buildInputs(
  plan: WorkbenchPlan,
  publishedTexts: TabTexts,
  settings: WorkbenchSettings,
  editedTexts: ReadonlyMap<WorkbenchTab, string>,
): WorkbenchInputs {
  const { sources } = settings.parity ? plan.parity : plan.limits;
  const isGenerated = settings.generatorParams !== undefined && !editedTexts.has("batch");
  const getFile = (tab: WorkbenchTab): SourceText => ({
    path: tab === "batch" && isGenerated ? generatedPath : plan.files[tab].path,
    text: editedTexts.get(tab) ?? getOriginalText(tab, settings, publishedTexts),
  });
  const usedTabs: readonly WorkbenchTab[] = ["batch", ...sources];
  return {
    sources: sources.map(getFile),
    batch: getFile("batch"),
    changes: [
      ...usedTabs.filter((tab) => editedTexts.has(tab)),
      ...(isGenerated ? (["generated"] as const) : []),
      ...(settings.searchBound === defaultSearchBound ? [] : (["search bound"] as const)),
    ],
  };
}

/** Returns the tab for a path that appears in a diagnostic. */
export function findTabForPath(path: string, plan: WorkbenchPlan): WorkbenchTab | undefined {
  return path === generatedPath
    ? "batch"
    : workbenchTabs.find((tab) => plan.files[tab].path === path);
}

/** Returns the predefined edit that turns the published handlers into this source text, if there is one. */
export function findPreparedEdit(
  handlers: string | undefined,
  publishedTexts: TabTexts,
): PreparedEdit | undefined {
  return preparedEdits.find(
    (edit) => handlers === applyPreparedEdit(publishedTexts.handlers, edit),
  );
}
