import { englishMessages, type Messages } from "./english.ts";
import { japaneseMessages } from "./japanese.ts";

export { interpolate } from "./interpolate.ts";

export const messageKeys = Object.keys(englishMessages) as readonly (keyof Messages)[];

/** The translations that ship with the integration. */
export const builtInMessages: Readonly<Record<string, Messages>> & { readonly en: Messages } = {
  en: englishMessages,
  ja: japaneseMessages,
};

/** Checks whether a translation has every message. */
export function isComplete(messages: Partial<Messages>): messages is Messages {
  return messageKeys.every((name) => messages[name] !== undefined);
}
