import { findClosestName } from "@receipts/command-line/closest-name.ts";
import { success } from "@receipts/formats/result.ts";
import { quoteInput } from "@receipts/formats/text/quote-input.ts";
import type { OperationResult } from "../api/result.ts";
import { apiFailure } from "../api/result.ts";

/** A group or a member. */
export type NamedEntity = { readonly id: string; readonly name: string };

/** Called when an unknown name is replaced by the closest one. */
export type GuessListener = (typed: string, name: string) => void;

export type NameSearch<Item> = {
  readonly candidates: readonly Item[];
  /** Where the candidates belong, for messages: `Trip`, or `this ledger`. */
  readonly scope: string;
  /** Omit it to reject unknown names instead of guessing. */
  readonly onGuess?: GuessListener | undefined;
};

/**
 * Finds the unique match for an id, a name, or a prefix of a name or of one of its words. Case and accents may
 * differ.
 */
export function findName<Item extends NamedEntity>(
  typed: string,
  { candidates, scope, onGuess }: NameSearch<Item>,
): OperationResult<Item> {
  const text = typed.trim();
  const query = foldName(text);
  const matchers: readonly ((one: NamedEntity) => boolean)[] = [
    ({ id, name }) => id === text || name === text.normalize() || name === text,
    ({ name }) => foldName(name) === query,
    ({ name }) => foldName(name).startsWith(query),
    ({ name }) =>
      foldName(name)
        .split(/\s+/)
        .some((word) => word.startsWith(query)),
  ];
  for (const matcher of query === "" ? [] : matchers) {
    const [match, ...others] = candidates.filter(matcher);
    if (match === undefined) continue;
    if (others.length === 0) return success(match);
    return apiFailure(
      "ambiguous",
      `${quoteInput(text)} is ambiguous: it could be ${formatChoices([match, ...others])}`,
      text,
    );
  }
  return guessName(text, { candidates, scope, onGuess });
}

function guessName<Item extends NamedEntity>(
  text: string,
  search: NameSearch<Item>,
): OperationResult<Item> {
  const { candidates, scope, onGuess } = search;
  const names = candidates.map((each) => foldName(each.name));
  const transposedName = names.find((name) => isSwapped(foldName(text), name));
  const name = transposedName ?? findClosestName(foldName(text), names);
  const [match, ...others] = candidates.filter((each) => foldName(each.name) === name);
  const notFoundMessage = `there is no ${quoteInput(text)} in ${scope}`;
  if (match === undefined) {
    const hint =
      candidates.length === 0 ? "it is empty" : `choose from ${formatNameList(candidates)}`;
    return apiFailure("unknown_name", `${notFoundMessage}: ${hint}`, text);
  }
  if (onGuess !== undefined && others.length === 0) {
    onGuess(text, match.name);
    return success(match);
  }
  return apiFailure(
    "unknown_name",
    `${notFoundMessage}; did you mean ${formatChoices([match, ...others])}?`,
    text,
  );
}

/** Returns whether `typed` is `name` with two adjacent letters swapped. */
function isSwapped(typed: string, name: string): boolean {
  const position = [...typed].findIndex((letter, index) => letter !== name[index]);
  const corrected = `${typed.slice(0, position)}${typed[position + 1]}${typed[position]}${typed.slice(position + 2)}`;
  return position >= 0 && corrected === name;
}

/** Lists candidates, with ids if two share a name. */
function formatChoices(entities: readonly NamedEntity[]): string {
  const hasDuplicateNames = new Set(entities.map(({ name }) => name)).size < entities.length;
  return entities
    .map(({ id, name }) => (hasDuplicateNames ? `${name} (${id})` : name))
    .join(" or ");
}

const listedNamesMax = 12;

function formatNameList(entities: readonly NamedEntity[]): string {
  const names = entities.slice(0, listedNamesMax).map(({ name }) => name);
  if (entities.length > listedNamesMax) names.push(`${entities.length - listedNamesMax} more`);
  return joinWithAnd(names);
}

/** Joins names as in prose: `Asha`, `Asha and Jonas`, `Asha, Jonas and Mia`. */
export function joinWithAnd(names: readonly string[]): string {
  const last = names.at(-1) ?? "";
  return names.length < 2 ? last : `${names.slice(0, -1).join(", ")} and ${last}`;
}

/** Compares names without regard to case or character width. Accents count: Jose and José can be two people. */
export function isSameName(one: string, other: string): boolean {
  return one.normalize("NFKC").toLowerCase() === other.normalize("NFKC").toLowerCase();
}

/** Removes accents, case and character width, independently of the locale. */
function foldName(text: string): string {
  return text.normalize("NFKD").replaceAll(/\p{M}/gu, "").toLowerCase();
}
