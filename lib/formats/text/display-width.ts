import stringWidth from "string-width";

/**
 * Returns the number of terminal columns that a text occupies: two for an East Asian character or an emoji, and none
 * for a combining mark. Loading this module takes tens of milliseconds, so quick commands use `loadWidthMeasure`.
 */
export function measureDisplayWidth(text: string): number {
  // Reports add →, … and ─ to ASCII text. The first text that is not ASCII makes `stringWidth` compile a large pattern.
  return /^[ -~→…─]*$/.test(text) ? text.length : stringWidth(text);
}
