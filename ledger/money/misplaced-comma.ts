/**
 * Returns whether a number's only separator is a comma that may be a mistyped thousands separator, as in `12,00`, or
 * that groups four digits, as in `1,0000`. That matters in a currency without decimals. `typed` is the amount that
 * `number` was read from.
 */
export function hasMisplacedComma(number: string, typed: string): boolean {
  // `900,-` is normalized to `900,00`, but its input has no digits after the comma.
  if (!/,\d/.test(typed.normalize("NFKC"))) return false;
  return /^-?[1-9](?:\d{0,2},(?:\d{1,2}|\d{4,})|\d{3},\d{4})-?$/.test(number);
}
