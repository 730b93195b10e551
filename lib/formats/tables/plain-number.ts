/** The decimal separator. */
export type Point = "." | ",";

/**
 * Infers the decimal separator of numbers from one source. Returns undefined if all are ambiguous, like
 * `1,200`, and "both" if they disagree.
 */
export function pointOf(texts: Iterable<string>): Point | "both" | undefined {
  let point: Point | undefined;
  for (const text of texts) {
    const found = pointIn(unsigned(text).digits);
    if (found === undefined || found === point) continue;
    if (point !== undefined) return "both";
    point = found;
  }
  return point;
}

/**
 * Normalises a number to the form `-1200.50`. Returns undefined if the text is not a number, or is
 * ambiguous without `point`.
 */
export function plainNumber(text: string, point?: Point): string | undefined {
  const scientific = /^(.*\d)e([-+]?\d{1,2})$/i.exec(text.slice(0, lengthMax).trim());
  if (scientific !== null) {
    const [, number = "", places] = scientific;
    return shifted(plainNumber(number, number.includes(",") ? "," : "."), Number(places));
  }
  const { isNegative, digits } = unsigned(text);
  const known = pointIn(digits) ?? point;
  const plain = /^\d+$/.test(digits) ? digits : withPoint(digits, known);
  if (plain === undefined) return undefined;
  return isNegative ? `-${plain}` : plain;
}

/** Longer texts are not amounts; the limit keeps the regular expressions fast. */
const lengthMax = 100;

/** Strips signs, accounting brackets and currency symbols. */
function unsigned(text: string): { readonly isNegative: boolean; readonly digits: string } {
  // Normalization would turn 10² into 102.
  if (text.length > lengthMax || /\p{No}/u.test(text)) return { isNegative: false, digits: "" };
  const typed = text.normalize("NFKC").replaceAll(/[−‐–]/g, "-").trim();
  const inBrackets = /^\((.*)\)$/.exec(typed)?.[1];
  const bare = (inBrackets ?? typed).replaceAll(/\p{Sc}/gu, "").trim();
  const signed = /^([-+]?) *([^-+]*?) *(-?)$/.exec(bare);
  const [, before = "", digits = "", after = ""] = signed ?? [];
  const minus = [inBrackets === undefined ? "" : "-", before === "+" ? "" : before, after];
  const count = minus.filter((sign) => sign === "-").length;
  return count > 1 ? { isNegative: false, digits: "" } : { isNegative: count === 1, digits };
}

/** Returns the decimal separator if the number itself makes it clear. */
function pointIn(digits: string): Point | undefined {
  const signs = digits.replaceAll(/[^.,]/g, "");
  const last = signs.at(-1);
  if (last !== "." && last !== ",") return undefined;
  const other = last === "." ? "," : ".";
  if (signs.length > 1) return signs.startsWith(last) ? other : last;
  const [before = "", after = ""] = digits.split(last);
  const couldBeThousands = /^[1-9]\d{0,2}$/.test(before) && /^\d{3}$/.test(after);
  return couldBeThousands ? undefined : last;
}

/** Digits are grouped in threes; Indian notation uses twos after the last three. */
const whole = {
  ".": /^\d+$|^\d{1,3}(?=([, '’]))(?:\1\d{2,3})*\1\d{3}$/,
  ",": /^\d+$|^\d{1,3}(?=([. '’]))(?:\1\d{2,3})*\1\d{3}$/,
} as const;

function withPoint(digits: string, point: Point | undefined): string | undefined {
  if (point === undefined) {
    // With an unknown decimal separator, only spaces and apostrophes can group digits.
    return /^[\d '’]+$/.test(digits) ? withPoint(digits, ".") : undefined;
  }
  const [before = "", after, ...more] = digits.split(point);
  if (more.length > 0 || !whole[point].test(before === "" ? "0" : before)) return undefined;
  const wholeDigits = before.replaceAll(/\D/g, "") || "0";
  if (after === undefined) return before === "" ? undefined : wholeDigits;
  return /^\d+$/.test(after) ? `${wholeDigits}.${after}` : undefined;
}

/**
 * Moves the decimal point. Returns undefined for a number like `1.23457E+11`, whose last digits a
 * spreadsheet has dropped.
 */
function shifted(plain: string | undefined, places: number): string | undefined {
  const [, sign = "", before = "", after = ""] = /^(-?)(\d+)\.?(\d*)$/.exec(plain ?? "") ?? [];
  const digits = `${before}${after}`;
  const isCut = places > after.length && digits.replace(/^0+/, "").length >= 6;
  if (plain === undefined || isCut) return undefined;
  const at = before.length + places;
  const padded = at > 0 ? digits.padEnd(at, "0") : digits.padStart(digits.length - at + 1, "0");
  const point = Math.max(at, 1);
  const whole = padded.slice(0, point).replace(/^0+(?=\d)/, "");
  const rest = padded.slice(point);
  return rest === "" ? `${sign}${whole}` : `${sign}${whole}.${rest}`;
}
