import { importTranslations } from "../catalogues.ts";
import { withFallback } from "../fallback.ts";

const messages = {
  description: (path: string) => `The source of ${path}, with its digest and the runs that use it.`,
  usedBy: "Used by",
  notAnInput:
    "This file is not an input of any run. It is program source that an article quotes, shown as of this build.",
  tooLarge: "This file is too large to show here. Open the raw file instead.",
  lineCount: (count: number) => (count === 1 ? "1 line" : `${count} lines`),
  copy: "Copy the file",
  copied: "Copied.",
  clipboardBlocked: "The browser blocked clipboard access.",
};

export type SourceMessages = typeof messages;

export const sourceMessages = withFallback(messages, importTranslations("source"));
