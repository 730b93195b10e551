/**
 * Returns the decimal digits of an integer in any notation, such as `30.0` or `1e2`. Returns undefined for
 * a fraction, a non-number, or more than `digitsMax` digits.
 */
export function wholeDigits(text: string): string | undefined {
  const [, sign = "", before = "", after = "", places = "0"] =
    /^(-?)(\d+)(?:\.(\d+))?(?:[eE]([+-]?\d{1,4}))?$/.exec(text) ?? [];
  if (before === "") return undefined;
  const shift = Number(places);
  const digits = `${before}${after}`;
  const point = before.length + shift;
  if (
    point > digitsMax ||
    (point < digits.length && /[1-9]/.test(digits.slice(Math.max(0, point))))
  ) {
    return undefined;
  }
  const whole = digits
    .slice(0, Math.max(0, point))
    .padEnd(point, "0")
    .replace(/^0+(?=\d)/, "");
  return whole === "" || whole === "0" ? "0" : `${sign}${whole}`;
}

/** The most digits that a double has before its point. */
const digitsMax = 309;
