import type { WriteResult } from "../../types.ts";

/** Returns whether a write does what its preview showed. Its own log numbers may differ, because any other write shifts them. */
export function matchesPreview(result: WriteResult, preview: WriteResult): boolean {
  return describeEffect(result) === describeEffect(preview);
}

function describeEffect({ groupId, text, entries, warnings, guesses }: WriteResult): string {
  const effects = entries.map(({ undoes, parts }) => [
    undoes,
    parts.map((part) => `${part.member} ${part.text}`),
  ]);
  return JSON.stringify([groupId, text.replaceAll(/^\d+ {2}/gm, ""), effects, warnings, guesses]);
}
