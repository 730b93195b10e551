import { importTranslations } from "../catalogues.ts";
import { withFallback } from "../fallback.ts";

const messages = {
  title: "Source of this number",
  printed: "The run printed:",
  wrote: (file: string) => `The run wrote to ${file}:`,
  entries: (count: string) => `The list has ${count} entries.`,
  run: "Run details",
  raw: (file: string) => `Raw ${file}`,
  close: "Close",
};

export type OutputLineMessages = typeof messages;

/** The messages of the popover that shows the output line behind a number. */
export const outputLineMessages = withFallback(messages, importTranslations("output-line"));
