import type { Sandbox } from "@receipts/formats/engine/sandboxes.ts";
import { englishMessages, type Messages } from "./english.ts";
import { japaneseMessages } from "./japanese.ts";

export const messageKeys = Object.keys(englishMessages) as readonly (keyof Messages)[];

/** The translations that ship with the integration. */
export const builtInMessages: Readonly<Record<string, Messages>> & { readonly en: Messages } = {
  en: englishMessages,
  ja: japaneseMessages,
};

/** The key of the message that describes each kind of sandbox. */
export const sandboxMessageKeys = {
  "bubblewrap+node": "sandboxBoth",
  bubblewrap: "sandboxBubblewrap",
  node: "sandboxNode",
  none: "sandboxNone",
} as const satisfies Record<Sandbox, keyof Messages>;

/** Checks whether a translation has every message. */
export function isComplete(messages: Partial<Messages>): messages is Messages {
  return messageKeys.every((name) => messages[name] !== undefined);
}

/** Replaces each `{name}` placeholder in a text with its value. */
export function interpolate(
  text: string,
  values: Readonly<Record<string, string | number>>,
): string {
  return text.replaceAll(/\{(\w+)\}/g, (placeholder, name: string) =>
    String(values[name] ?? placeholder),
  );
}
