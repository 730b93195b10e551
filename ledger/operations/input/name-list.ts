import { success } from "@receipts/formats/result.ts";
import { quoteInput } from "@receipts/formats/text/quote-input.ts";
import type { WholeName } from "../../input-types.ts";
import { apiFailure, type OperationResult } from "../base/result.ts";
import type { NameMatching } from "./find-name.ts";

/** The commas of Latin, Japanese and Chinese text, in their full-width and half-width forms. */
const commaPattern = /[,、，､]/;

export type MemberMatcher = {
  /** Returns whether the text is exactly a member's name. */
  readonly isName: (text: string) => boolean;
  /** Returns whether the text identifies a member, for example as a prefix of their name. */
  readonly matchesMember: (text: string) => boolean;
};

/** One person or several, as the library takes them. */
export type PersonList<Whole> = string | Whole | readonly (string | Whole)[];

export type SplitContext = { readonly matching?: NameMatching | undefined };

/**
 * Splits the strings of a list, and keeps its objects. With exact names, it rejects an array's item that would be
 * split, because an application may have meant one person.
 */
export function splitPersonList<Whole extends WholeName>(
  list: PersonList<Whole>,
  { matching }: SplitContext,
  split: (text: string) => readonly string[] = (text) => text.split(commaPattern),
): OperationResult<readonly (string | Whole)[]> {
  if (typeof list === "string") return success(split(list));
  if ("name" in list) return success([list]);
  const ambiguous = list.find((item) => typeof item === "string" && split(item).length > 1);
  if (typeof ambiguous === "string" && matching?.rule === "exact") {
    const message = `${quoteInput(ambiguous)} may be one name or several: pass one name as { name }, and several as separate items`;
    return apiFailure("ambiguous", message, ambiguous);
  }
  return success(list.flatMap<string | Whole>((it) => (typeof it === "string" ? split(it) : it)));
}

/** Returns the name of one item from `splitPersonList`. */
export function getPersonName(person: string | WholeName): string {
  return typeof person === "string" ? person : person.name;
}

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
