import {
  decodeText,
  encodeWithTexts,
  type FragmentError,
  type FragmentTrust,
  parseFragmentFields,
} from "../editing/fragment-fields.ts";
import type { EncodedState } from "../widget/encoded-state.ts";
import { parseTrafficPattern, type TrafficPattern } from "./generate-batch.ts";
import { isPreparedEdit } from "./prepared-edits.ts";
import {
  defaultGeneratorParams,
  defaultSearchBound,
  parseIntegerInRange,
  type SharedWorkbenchState,
  settingRanges,
  type WorkbenchSettings,
  type WorkbenchTab,
  workbenchTabs,
} from "./settings.ts";

/**
 * The workbench state as a URL fragment, without the `#`:
 * `w1:n=24&hot=100&seed=7&traffic=payments&parity=1&bound=8&edit=credit-twice&spec=…`. Fields with their published
 * value are omitted. Edited texts are deflated and encoded as base64url.
 */

const formatPrefix = "w1:";
/** The traffic pattern of a link that names none. Links from releases up to 0.3.0 depend on it. */
const impliedTraffic: TrafficPattern = "random";

export type DecodedWorkbenchLink =
  /** The fragment is empty or does not belong to this widget. */
  | { readonly tag: "none" }
  | { readonly tag: "shared"; readonly shared: SharedWorkbenchState }
  | { readonly tag: "rejected"; readonly error: FragmentError };

export function encodeFragment({
  settings,
  edit,
  texts,
}: SharedWorkbenchState): Promise<EncodedState> {
  const { generatorParams, parity, searchBound } = settings;
  const fields: (readonly [string, string])[] = [];
  if (generatorParams !== undefined && !texts.has("batch")) {
    const { count, hotShare, seed, traffic } = generatorParams;
    fields.push(["n", `${count}`], ["hot", `${hotShare}`], ["seed", `${seed}`]);
    if (traffic !== impliedTraffic) fields.push(["traffic", traffic]);
  }
  if (parity) fields.push(["parity", "1"]);
  if (searchBound !== defaultSearchBound) fields.push(["bound", `${searchBound}`]);
  if (edit !== undefined) fields.push(["edit", edit]);
  const edited = workbenchTabs.flatMap((tab) => {
    const text = texts.get(tab);
    return text === undefined ? [] : [[tab, text] as const];
  });
  return encodeWithTexts(formatPrefix, fields, edited);
}

/** Parses an untrusted fragment. Rejects anything that `encodeFragment` would not write. */
export async function decodeFragment(
  fragment: string,
  trust: FragmentTrust = {},
): Promise<DecodedWorkbenchLink> {
  const parsed = parseFragmentFields(
    fragment,
    formatPrefix,
    (name) => knownFields.has(name),
    trust,
  );
  if (parsed.tag !== "fields") return parsed;
  const shared = await parseSharedState(parsed.fields, trust);
  return shared === undefined ? { tag: "rejected", error: "malformed" } : { tag: "shared", shared };
}

const knownFields: ReadonlySet<string> = new Set([
  "n",
  "hot",
  "seed",
  "traffic",
  "parity",
  "bound",
  "edit",
  ...workbenchTabs,
]);

async function parseSharedState(
  fields: ReadonlyMap<string, string>,
  trust: FragmentTrust,
): Promise<SharedWorkbenchState | undefined> {
  const settings = parseSettings(fields);
  const edit = fields.get("edit");
  if (settings === undefined || (edit !== undefined && !isPreparedEdit(edit))) return undefined;
  const texts = new Map<WorkbenchTab, string>();
  for (const tab of workbenchTabs) {
    const compressed = fields.get(tab);
    if (compressed === undefined) continue;
    const text = await decodeText(compressed, trust);
    if (text === undefined) return undefined;
    texts.set(tab, text);
  }
  if (edit !== undefined && texts.has("handlers")) return undefined;
  return { settings, edit, texts };
}

function parseSettings(fields: ReadonlyMap<string, string>): WorkbenchSettings | undefined {
  const readInteger = (
    name: string,
    range: Parameters<typeof parseIntegerInRange>[1],
    fallback: number,
  ) => {
    const text = fields.get(name);
    return text === undefined ? fallback : parseIntegerInRange(text, range);
  };
  const parity = fields.get("parity");
  const count = readInteger("n", settingRanges.count, defaultGeneratorParams.count);
  const hotShare = readInteger("hot", settingRanges.hotShare, defaultGeneratorParams.hotShare);
  const seed = readInteger("seed", settingRanges.seed, defaultGeneratorParams.seed);
  const searchBound = readInteger("bound", settingRanges.searchBound, defaultSearchBound);
  if (count === undefined || hotShare === undefined || seed === undefined) return undefined;
  if (searchBound === undefined || (parity !== undefined && parity !== "1")) return undefined;
  const traffic = parseTrafficPattern(fields.get("traffic") ?? impliedTraffic);
  if (traffic === undefined) return undefined;
  const isGenerated = ["n", "hot", "seed", "traffic"].some((name) => fields.has(name));
  return {
    generatorParams: isGenerated ? { count, hotShare, seed, traffic } : undefined,
    parity: parity === "1",
    searchBound,
  };
}
