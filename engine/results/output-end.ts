/** A message leaves out the earlier bytes of an output, and says so. */
const quotedBytesMax = 32_768;

/** A message leaves out the earlier lines of an output, and says so. */
const quotedLinesMax = 200;

export const omissionLine = "[earlier output omitted]\n";

/** Returns the end of an output for a message. The whole may be too long for a string. */
export function quoteEnd(output: Buffer): string {
  const lines = output
    .subarray(-quotedBytesMax)
    .toString()
    .split(/(?<=\n)/);
  if (output.length <= quotedBytesMax && lines.length <= quotedLinesMax) return lines.join("");
  // The first line may be incomplete.
  const whole = lines.length > 1 ? lines.slice(1) : lines;
  return omissionLine + whole.slice(-quotedLinesMax).join("");
}
