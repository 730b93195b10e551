import { compressText, decompressText } from "../editing/compress-text.ts";
import {
  encodeFragmentFields,
  type FragmentError,
  parseFragmentFields,
  sharedTextLengthMax,
} from "../editing/fragment-fields.ts";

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

/** Returns the fragment, or undefined if it would be too long for a link. */
export async function encodeLab({ demo, step, texts }: LabLink): Promise<string | undefined> {
  const fields: (readonly [string, string])[] = [["demo", demo]];
  if (step > 0) fields.push(["step", String(step)]);
  for (const [name, text] of texts) {
    if (text.length > sharedTextLengthMax) return undefined;
    fields.push([name, await compressText(text)]);
  }
  return encodeFragmentFields(formatPrefix, fields);
}

/** Parses an untrusted fragment. Rejects anything that `encodeLab` would not write for these demos. */
export async function decodeLab(fragment: string, demos: DemoFiles): Promise<DecodedLab> {
  const names = new Set(["demo", "step", ...[...demos.values()].flat()]);
  const parsed = parseFragmentFields(fragment, formatPrefix, (name) => names.has(name));
  if (parsed.tag !== "fields") return parsed;
  const state = await parseLabState(parsed.fields, demos);
  return state === undefined ? { tag: "rejected", error: "malformed" } : { tag: "state", state };
}

async function parseLabState(
  fields: ReadonlyMap<string, string>,
  demos: DemoFiles,
): Promise<LabLink | undefined> {
  const { demo = "", step = "0", ...fileFields } = Object.fromEntries(fields);
  const files = demos.get(demo);
  if (files === undefined || !/^(?:0|[1-9]\d{0,3})$/.test(step)) return undefined;
  const texts = new Map<string, string>();
  for (const [name, compressed] of Object.entries(fileFields)) {
    const text = files.includes(name)
      ? await decompressText(compressed, sharedTextLengthMax)
      : undefined;
    if (text === undefined) return undefined;
    texts.set(name, text);
  }
  return { demo, step: Number(step), texts };
}
