/** Puts commas between the thousands of a number, such as `-1234.5678`. Its sign and its fraction stay as they are. */
export function formatThousands(number: bigint | number | string): string {
  return String(number).replace(/\d+/, (digits) => {
    // A pattern that looks ahead to the last digit would take quadratic time.
    const first = digits.length % 3 || 3;
    return digits.slice(0, first) + digits.slice(first).replaceAll(/\d{3}/g, ",$&");
  });
}
