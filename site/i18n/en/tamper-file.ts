import { importTranslations } from "../catalogues.ts";
import { withFallback } from "../fallback.ts";

/** The messages of the audit page's demo, in which the reader edits a published file and sees its digest change. */
const messages = {
  label: (file: string): readonly [string, string] => [file, ": a program’s output. Edit it."],
  unchanged: "Output matches",
  unchangedDetail: "The accepted output of the program has exactly these bytes.",
  changed: (line: number) => `Changed on line ${line}`,
  changedDetail: (digits: number, all: number) =>
    `${digits} of ${all} digits now differ. No SHA-256 collision is known.`,
  currentDigest: "SHA-256 of the current text",
  accepted: "SHA-256 of the accepted result",
  restore: "Restore the original",
  changedByReader: (file: string) => `You changed ${file} yourself.`,
};

export type TamperMessages = typeof messages;

/** The messages of the audit page's demo, in which the reader edits a published file and sees its digest change. */
export const tamperMessages = withFallback(messages, importTranslations("tamper-file"));
