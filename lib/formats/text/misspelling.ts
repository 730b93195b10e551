// Decides whether a key is a misspelled name, which an error message then gives as the fix.

/** The length from which a name with one wrong or extra letter is rarely another word, as `data` is beside `date`. */
const distinctiveLength = 6;

/** Returns whether `key` differs from `name` only in case, separators, a plural ending and one typo. */
export function isMisspelling(key: string, name: string): boolean {
  const [typed, intended] = [foldCase(key), foldCase(name)];
  if (typed === intended) return true;
  const singular = toSingular(typed);
  return singular === toSingular(intended) || isTypo(typed, intended) || isTypo(singular, intended);
}

/** Gives `keyColumn`, `key_column` and `KEY-COLUMN` the same form. A leading underscore marks a private key, and stays. */
function foldCase(word: string): string {
  return word.toLowerCase().replaceAll(/(?<=[a-z])[-_ ]/g, "");
}

function toSingular(word: string): string {
  return word.replace(/ies$/, "y").replace(/(?<!s)s$/, "");
}

function isTypo(typed: string, name: string): boolean {
  if (typed.length < 3) return false;
  let at = 0;
  while (at < name.length && typed[at] === name[at]) at += 1;
  const [typedRest, rest] = [typed.slice(at), name.slice(at)];
  const isSwapped = typedRest === `${rest[1]}${rest[0]}${rest.slice(2)}`;
  // Another first letter usually makes another word: `review`, `payout`, `sentry`.
  if (isSwapped || at === 0) return isSwapped;
  const isOmitted = typedRest === rest.slice(1);
  const isDoubled = typedRest === `${name[at - 1]}${rest}`;
  const isWrongOrExtra = [rest, rest.slice(1)].includes(typedRest.slice(1));
  return isOmitted || isDoubled || (isWrongOrExtra && name.length >= distinctiveLength);
}
