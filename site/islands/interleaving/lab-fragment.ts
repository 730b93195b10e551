import {
  decodeText,
  encodeWithTexts,
  type FragmentError,
  type FragmentTrust,
  parseFragmentFields,
} from "../editing/fragment-fields.ts";
import type { EncodedState } from "../widget/encoded-state.ts";

/**
 * The state of the lab (the in-browser scenario editor) in a share link:
 * `i1:demo=interleaving/lost-update&step=4&account.bosatsu=…`. Step 0 and unedited files are omitted. Edited files are
 * deflated and encoded as base64url.
 */
export type LabLink = {
  readonly demo: string;
  /** The step of the result's first schedule; 0 is the initial state. */
  readonly step: number;
  /** The edited texts, by file name. */
  readonly texts: ReadonlyMap<string, string>;
};

export type DecodedLab =
  | { readonly tag: "none" }
  | { readonly tag: "state"; readonly state: LabLink }
  | { readonly tag: "rejected"; readonly error: FragmentError };

/** The available demos, each with its file names. */
export type DemoFiles = ReadonlyMap<string, readonly string[]>;

const formatPrefix = "i1:";

export function encodeLab({ demo, step, texts }: LabLink): Promise<EncodedState> {
  const fields: (readonly [string, string])[] = [["demo", demo]];
  if (step > 0) fields.push(["step", String(step)]);
  return encodeWithTexts(formatPrefix, fields, [...texts]);
}

/** Parses an untrusted fragment. Rejects anything that `encodeLab` would not write for these demos. */
export async function decodeLab(
  fragment: string,
  demos: DemoFiles,
  trust: FragmentTrust = {},
): Promise<DecodedLab> {
  const names = new Set(["demo", "step", ...[...demos.values()].flat()]);
  const parsed = parseFragmentFields(fragment, formatPrefix, (name) => names.has(name), trust);
  if (parsed.tag !== "fields") return parsed;
  const state = await parseLabState(parsed.fields, demos, trust);
  return state === undefined ? { tag: "rejected", error: "malformed" } : { tag: "state", state };
}

async function parseLabState(
  fields: ReadonlyMap<string, string>,
  demos: DemoFiles,
  trust: FragmentTrust,
): Promise<LabLink | undefined> {
  const { demo = "", step = "0", ...fileFields } = Object.fromEntries(fields);
  const files = demos.get(demo);
  if (files === undefined || !/^(?:0|[1-9]\d{0,3})$/.test(step)) return undefined;
  const texts = new Map<string, string>();
  for (const [name, compressed] of Object.entries(fileFields)) {
    const text = files.includes(name) ? await decodeText(compressed, trust) : undefined;
    if (text === undefined) return undefined;
    texts.set(name, text);
  }
  return { demo, step: Number(step), texts };
}
