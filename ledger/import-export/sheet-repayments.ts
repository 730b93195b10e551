import type { Bill } from "./bill.ts";
import { normalizeLabel, paymentLabels } from "./splitwise-labels.ts";

/** Scripts that attach other words to a name without a space. */
const unspacedPattern =
  /[\p{scx=Han}\p{scx=Hiragana}\p{scx=Katakana}\p{scx=Hangul}\p{scx=Thai}]+/gu;

/** Returns whether a row has one of the words that often mark a repayment. */
export function hasRepaymentWord(
  row: Readonly<Record<"title" | "category" | "payer", string>>,
): boolean {
  const [title = "", category = "", payer] = [row.title, row.category, row.payer].map(
    normalizeLabel,
  );
  return (
    paymentLabels.has(category) ||
    title.startsWith(`${payer} paid `) ||
    /\b(?:repay|repaid|reimburs|settle|(?:pay|paid) ?(?:\S+ )?back)|精算|返済/.test(
      `${title} ${category}`,
    )
  );
}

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

function includesWords(words: string, name: string): boolean {
  const bare = name.trim();
  return bare !== "" && words.includes(bare.search(unspacedPattern) === -1 ? name : bare);
}

/** Returns a text in lower case and without accents, with a space around each word: " zoe s gift ". */
function toWords(text: string): string {
  const plain = text
    .normalize("NFKD")
    .replaceAll(/[\u0300-\u036f]/g, "")
    .normalize()
    .toLowerCase();
  return ` ${plain.replaceAll(unspacedPattern, " $& ")} `.replaceAll(/[^\p{L}\p{M}\p{N}]+/gu, " ");
}
