/** The commas of Latin, Japanese and Chinese text, in their full-width and half-width forms. */
export const commaPattern = /[,、，､]/;

export type MemberMatcher = {
  /** Returns whether the text is exactly a member's name. */
  readonly isName: (text: string) => boolean;
  /** Returns whether the text identifies a member, for example as a prefix of their name. */
  readonly matchesMember: (text: string) => boolean;
};

/**
 * Splits a list such as `Ann=1,000,Bea` or `A、B` into its items. A comma inside a member's name or inside an amount is
 * not treated as a separator.
 */
export function splitNameList(text: string, members: MemberMatcher): readonly string[] {
  if (members.isName(text)) return [text.trim()];
  const items: string[] = [];
  for (const piece of text.split(/(?=,)/).flatMap((each) => splitAtWideCommas(each, members))) {
    const item = commaPattern.test(piece.charAt(0)) ? piece.slice(1) : piece;
    const continuesAmount =
      /^[,，]\p{Nd}[^=＝]*$/u.test(piece) &&
      /[=＝].*\p{Nd}$/u.test(items.at(-1) ?? "") &&
      !members.matchesMember(item);
    items.push(continuesAmount ? `${items.pop()}${piece}` : item);
  }
  return items.map((item) => item.trim()).filter((item) => item !== "");
}

/** Splits text before each non-ASCII comma, unless the comma is part of a member's name. */
function splitAtWideCommas(piece: string, { isName }: MemberMatcher): readonly string[] {
  const pieces = piece.split(/(?=[、，､])/);
  if (pieces.length === 1) return pieces;
  const name = piece.replace(/^,/, "").replace(/=[^=、，､]*$/, "");
  return isName(name) ? [piece] : pieces;
}
