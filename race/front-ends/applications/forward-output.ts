import type { Readable } from "node:stream";

/** Prints a process's output as it arrives, with a label at the start of each line. */
export function forwardOutput(
  streams: readonly (Readable | null)[],
  label: string,
  print: (text: string) => void,
): void {
  for (const stream of streams) {
    let isAtLineStart = true;
    stream?.on("data", (text: string) => {
      // An unfinished line is printed at once, because the process may then stop at a breakpoint.
      print(
        `${isAtLineStart ? `[${label}] ` : ""}${text.replace(/\n(?!$)/g, () => `\n[${label}] `)}`,
      );
      isAtLineStart = text.endsWith("\n");
    });
  }
}
