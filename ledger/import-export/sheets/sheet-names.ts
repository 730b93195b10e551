import type { Bill } from "../bill.ts";

/** Scripts that attach other words to a name without a space. */
const unspacedPattern =
  /[\p{scx=Han}\p{scx=Hiragana}\p{scx=Katakana}\p{scx=Hangul}\p{scx=Thai}]+/gu;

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

/** Returns whether a text has a name as whole words, as "Ann et Bea" has "Ann". */
export function containsName(text: string, name: string): boolean {
  return includesWords(toWords(text), toWords(name));
}

/** Returns a text in lower case and without accents: "zoe's gift". */
function toPlainText(text: string): string {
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
export function toWords(text: string): string {
  const plain = toPlainText(text);
  return ` ${plain.replaceAll(unspacedPattern, " $& ")} `.replaceAll(/[^\p{L}\p{M}\p{N}]+/gu, " ");
}
