import { quoteArgument } from "@receipts/formats/text/quote-argument.ts";
import { decodeResultText, decodeTerminalText, isStreamName } from "./result-text.ts";

/** The first and the last line, counted from 1. */
export type LineRange = readonly [first: number, last: number];

/** The class of a highlighted token. An audit allows no other markup in a listing. */
export const tokenClassPrefix = "receipts-token-";

/** Returns the lines of a stream as a terminal leaves them, or every line of a file. Throws `UnreadableResultError`. */
export function readListing(name: string, bytes: Uint8Array, isInput: boolean): readonly string[] {
  const text =
    isInput || !isStreamName(name)
      ? decodeResultText(name, bytes)
      : decodeTerminalText(name, bytes);
  return text === "" ? [] : text.replace(/[\r\n]$/, "").split(/[\r\n]/);
}

/** Returns a command as a reader would type it. */
export function formatShellCommand(command: readonly string[]): string {
  return command.map(quoteArgument).join(" ");
}
