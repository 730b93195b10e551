import type { Sandbox } from "@receipts/formats/engine/sandboxes.ts";
import { english, type Words } from "./english.ts";
import { japanese } from "./japanese.ts";

export const wordNames = Object.keys(english) as readonly (keyof Words)[];

/** The translations that ship with the integration. */
export const builtInWords: Readonly<Record<string, Words>> & { readonly en: Words } = {
  en: english,
  ja: japanese,
};

/** The message that describes each sandbox. */
export const sandboxWords = {
  "bubblewrap+node": "sandboxBoth",
  bubblewrap: "sandboxBubblewrap",
  node: "sandboxNode",
  none: "sandboxNone",
} as const satisfies Record<Sandbox, keyof Words>;

/** Tells whether a language has each word. */
export function isComplete(words: Partial<Words>): words is Words {
  return wordNames.every((name) => words[name] !== undefined);
}

/** Returns a text with its `{names}` filled in. */
export function filled(text: string, values: Readonly<Record<string, string | number>>): string {
  return text.replaceAll(/\{(\w+)\}/g, (whole, name: string) => String(values[name] ?? whole));
}
