import type { Bill } from "../bill.ts";
import type { Person } from "../matching/match-people.ts";

/** Scripts that attach other words to a name without a space. */
const unspacedPattern =
  /[\p{scx=Han}\p{scx=Hiragana}\p{scx=Katakana}\p{scx=Hangul}\p{scx=Thai}]+/gu;

/** The words that may join the names of a list. */
export const conjunctions: ReadonlySet<string> = new Set([
  "and",
  "und",
  "et",
  "y",
  "e",
  "en",
  "と",
]);

const listSeparator = new RegExp(`[,;/&+\\n、，・と]| (?:${[...conjunctions].join("|")}) `);

/** Up to three capitalized words, or a few characters of a script without capitals. */
const namePattern = /^(?:\p{Lu}[\p{L}\p{M}.'’-]*(?: |$)){1,3}$|^[\p{Lo}\p{Lm}\p{M}]{1,6}$/u;

/** Returns a function that tests whether a row's description has the first name of one of these people, besides its payer. */
export function createMentionTest(
  names: readonly string[],
): (bill: Pick<Bill, "title">, payer: string) => boolean {
  const people = names.map((name) => ({
    name,
    firstName: toWords(name.trim().split(/\s/)[0] ?? ""),
  }));
  return ({ title }, payer) => {
    const words = toWords(title);
    return people.some(({ name, firstName }) => name !== payer && includesWords(words, firstName));
  };
}

/**
 * Returns a function that tests whether a text consists only of the names of two or more people, as "Ann, Bea" and
 * "ann und Bea Sato" do. A person may be given under several names.
 */
export function createListTest(people: readonly Person[]): (text: string) => boolean {
  const spellings = people
    .flatMap(({ id, name }) =>
      [name, ...name.split(/\s+/)].map((part) => ({ id, words: toWords(part) })),
    )
    .sort((one, other) => other.words.length - one.words.length);
  return (text) => {
    const listed = new Set<string>();
    let rest = toWords(text);
    for (const { id, words } of spellings) {
      if (!includesWords(rest, words)) continue;
      listed.add(id);
      rest = rest.replace(toSearchText(words), " ");
    }
    return (
      listed.size > 1 && rest.split(" ").every((word) => word === "" || conjunctions.has(word))
    );
  };
}

/**
 * Returns a function that tests whether a text lists one of these people beside other names, as "Ann, Cy" does if only
 * Ann is known. "Ann, paid in cash" is a note.
 */
export function createOpenListTest(people: readonly Person[]): (text: string) => boolean {
  const known = new Set(people.flatMap(({ name }) => [name, ...name.split(/\s+/)].map(toWords)));
  const isKnown = (part: string) => known.has(toWords(part));
  const isList = (pieces: readonly string[], knownMin: number) => {
    const parts = pieces.map((part) => part.trim()).filter((part) => part !== "");
    const members = parts.filter(isKnown);
    if (members.length < knownMin || members.length === parts.length) return false;
    const allowsLowerCase = members.some((part) => /^\p{Ll}/u.test(part));
    return parts.every(
      (part) =>
        isKnown(part) || namePattern.test(part) || (allowsLowerCase && /^\p{L}+$/u.test(part)),
    );
  };
  return (text) => isList(text.split(listSeparator), 1) || isList(text.split(/\s/), 2);
}

/** Returns whether a text has a name as whole words, as "Ann et Bea" has "Ann". */
export function containsName(text: string, name: string): boolean {
  return includesWords(toWords(text), toWords(name));
}

/** Returns a text in lower case and without accents: "zoe's gift". */
export function toPlainText(text: string): string {
  return text
    .normalize("NFKD")
    .replaceAll(/[\u0300-\u036f]/g, "")
    .normalize()
    .toLowerCase();
}

function includesWords(words: string, name: string): boolean {
  return name.trim() !== "" && words.includes(toSearchText(name));
}

/** Keeps the spaces around a name only if its script separates words. */
function toSearchText(name: string): string {
  return name.search(unspacedPattern) === -1 ? name : name.trim();
}

/** Returns a text in lower case and without accents, with a space around each word: " zoe s gift ". */
function toWords(text: string): string {
  const plain = toPlainText(text);
  return ` ${plain.replaceAll(unspacedPattern, " $& ")} `.replaceAll(/[^\p{L}\p{M}\p{N}]+/gu, " ");
}
