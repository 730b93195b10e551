import { importTranslations } from "../catalogues.ts";
import { withFallback } from "../fallback.ts";

const messages = {
  copy: "Copy",
  copyCommand: "Copy the command",
  copied: "Copied",
  copyBlocked: "The browser did not allow copying. The text is selected.",
};

export type CopyMessages = typeof messages;

/** The messages of the copy buttons on commands and code blocks. */
export const copyMessages = withFallback(messages, importTranslations("copy"));
