import { isNumber, splitSource, splitWords } from "./words.ts";

// A renderer adds numbers, as to headings, and hides others, as in a picture's description. So a number counts as
// replaced only if the page has a new one in its place, between the same words.

/** Consecutive numbers. `place` has their count, and the words before and after them. */
type NumberGroup = { readonly place: string; readonly numbers: readonly string[] };

/** Finds numbers of a Markdown text in whose place the rendered text has a number that the Markdown lacks. */
export function findReplacedNumbers(markdown: string, rendered: string) {
  const words = splitSource(markdown.replaceAll("\\", ""));
  const shown = listNumberGroups(splitWords(rendered));
  const toKey = ({ place, numbers }: NumberGroup) => `${place} ${numbers.join(" ")}`;
  const shownKeys = new Set(shown.map(toKey));
  const absent = listNumberGroups(words).filter((group) => !shownKeys.has(toKey(group)));
  const absentByPlace = new Map(absent.toReversed().map(({ place, numbers }) => [place, numbers]));
  // Syntax highlighting separates a sign from its number.
  const dropSign = (word: string) => word.replace("-", "");
  const known = new Set(words.map(dropSign));
  for (const { place, numbers } of shown) {
    const expected = absentByPlace.get(place);
    if (expected !== undefined && numbers.some((number) => !known.has(dropSign(number))))
      return { expected: expected.join(" "), shown: numbers.join(" ") };
  }
  return undefined;
}

function listNumberGroups(words: readonly string[]): readonly NumberGroup[] {
  const groups: NumberGroup[] = [];
  let start = 0;
  for (const [at, word] of [...words, ""].entries()) {
    if (isNumber(word)) continue;
    const place = `${words[start - 1] ?? ""} ${at - start} ${word}`;
    if (at > start) groups.push({ place, numbers: words.slice(start, at) });
    start = at + 1;
  }
  return groups;
}
