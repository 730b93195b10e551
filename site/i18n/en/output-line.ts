import { importTranslations } from "../catalogues.ts";
import { withFallback } from "../fallback.ts";

const messages = {
  title: "Source of this number",
  printed: "The run printed:",
  wrote: (file: string) => `The run wrote to ${file}:`,
  entries: (count: string) => `The list has ${count} entries.`,
  measuredOnce: (date: string | undefined) =>
    `From a recorded run: it was measured once${date === undefined ? "" : `, on ${date}`}, and no build repeats it.`,
  unchangedSince: "The code and its other inputs have not changed since.",
  changedSince: (count: number) =>
    `The code or its data has changed since: ${count === 1 ? "1 input differs" : `${count} inputs differ`}.`,
  sentenceSeparator: " ",
  measurement: "Measurement details",
  run: "Run details",
  raw: (file: string) => `Raw ${file}`,
  close: "Close",
};

export type OutputLineMessages = typeof messages;

/** The messages of the popover that shows the output line behind a number. */
export const outputLineMessages = withFallback(messages, importTranslations("output-line"));
