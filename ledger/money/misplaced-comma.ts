/**
 * Returns whether a number's only separator is a comma that may be a mistyped thousands separator, as in `12,00`, or
 * that groups four digits, as in `1,0000`. That matters in a currency without decimals.
 */
export function hasMisplacedComma(number: string): boolean {
  return /^-?[1-9](?:\d{0,2},(?:\d{1,2}|\d{4,})|\d{3},\d{4})$/.test(number);
}
