// A refusal may show only in a string or a number, as in `{"status": "failed"}`. The serial orders reveal such a value:
// a call gets it whenever it runs late, and never when it runs first. A text is compared word by word, because it may
// also contain an id or a time.

import { formatPlace, type ResponseStructure } from "./response-structure.ts";

type Response = ResponseStructure | undefined;

type Word = { readonly path: string; readonly word: string };

/** A small number or a short sentence, as JSON. Any other value may be a credential, and is not printed. */
const printablePattern = /^(?:-?\d{1,5}|"[\p{L} _.,:!'-]{0,60}")$/u;

/** Lists the words that only one of two responses has, at the paths that both have. */
export function listChangedWords(one: Response, other: Response): readonly Word[] {
  return [...(one?.keys() ?? [])]
    .filter((path) => other?.has(path))
    .flatMap((path) =>
      [...listOwnWords(one, other, path), ...listOwnWords(other, one, path)].map((word) => ({
        path,
        word,
      })),
    );
}

/** Describes a value in which the `actual` response is like that of the call when it runs `first`, and not when it runs `late`. */
export function findFirstValue(
  { actual, first, late }: Record<"actual" | "first" | "late", Response>,
  isVarying: (word: Word) => boolean,
): string | undefined {
  const isStable = (path: string) => (word: string) => !isVarying({ path, word });
  const path = [...(actual?.keys() ?? [])].find((path) => {
    if (!first?.has(path) || !late?.has(path)) return false;
    const firstWords = listOwnWords(first, late, path).filter(isStable(path));
    const lateWords = listOwnWords(late, first, path).filter(isStable(path));
    if (firstWords.length + lateWords.length === 0) return false;
    const words = readWords(actual, path);
    // A lost conflict may be refused in other words than a failed check, so a missing refusal is the weaker evidence.
    return firstWords.length > 0
      ? firstWords.some((word) => words.has(word))
      : lateWords.some((word) => !words.has(word));
  });
  if (path === undefined) return undefined;
  const [given, expected] = [actual, late].map((response) =>
    formatValues(response, path, isStable(path)),
  );
  const change =
    given && expected ? `${given} instead of ${expected}` : "the value of a first request";
  return `gets ${change} in ${formatPlace(path)}`;
}

function listOwnWords(response: Response, other: Response, path: string): readonly string[] {
  const otherWords = readWords(other, path);
  return [...readWords(response, path)].filter((word) => !otherWords.has(word));
}

function readWords(response: Response, path: string): ReadonlySet<string> {
  const values = [...(response?.get(path)?.values ?? [])];
  return new Set(values.flatMap((value) => String(value).split(/[\s<>&"]+/)));
}

/** Returns `undefined` if the values are not printable, or would make the report differ between runs. */
function formatValues(
  response: Response,
  path: string,
  isStable: (word: string) => boolean,
): string | undefined {
  const text = JSON.stringify([...(response?.get(path)?.values ?? [])]).slice(1, -1);
  const isShown = printablePattern.test(text) && [...readWords(response, path)].every(isStable);
  return isShown ? text : undefined;
}
