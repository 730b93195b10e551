/**
 * Returns the decimal digits of an integer in any notation, such as `30.0` or `1e2`. Returns undefined for a fraction,
 * a non-number, or more than `digitsMax` digits.
 */
export function toIntegerDigits(text: string): string | undefined {
  const [, sign = "", integerPart = "", fractionPart = "", exponent = "0"] =
    /^(-?)(\d+)(?:\.(\d+))?(?:[eE]([+-]?\d{1,4}))?$/.exec(text) ?? [];
  if (integerPart === "") return undefined;
  const shift = Number(exponent);
  const digits = `${integerPart}${fractionPart}`;
  const pointIndex = integerPart.length + shift;
  if (
    pointIndex > digitsMax ||
    (pointIndex < digits.length && /[1-9]/.test(digits.slice(Math.max(0, pointIndex))))
  ) {
    return undefined;
  }
  const integer = digits
    .slice(0, Math.max(0, pointIndex))
    .padEnd(pointIndex, "0")
    .replace(/^0+(?=\d)/, "");
  return integer === "" || integer === "0" ? "0" : `${sign}${integer}`;
}

/** The maximum number of digits that a double can have before its decimal point. */
const digitsMax = 309;
