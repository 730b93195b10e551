import type { Messages } from "receipts/presentation/language/english.ts";
import { builtInMessages } from "receipts/presentation/language/messages.ts";
import { runMessages } from "./en/run.ts";
import { mapLanguages } from "./fallback.ts";

/** The text of the `@receipts/astro` components, for pages that use the same labels. */
export const componentMessages = mapLanguages<Messages>((language) => ({
  ...builtInMessages.en,
  ...builtInMessages[language],
  ...runMessages[language].components,
}));
