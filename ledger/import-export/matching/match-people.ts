import { findClosestName } from "@receipts/command-line/closest-name.ts";
import { failure, type Result, success } from "@receipts/formats/result.ts";

export type Person = { readonly id: string; readonly name: string };

/** The reason that a name in the file cannot be matched to a member with certainty. */
export type NameAmbiguity =
  /** The name is new, but a member who has no column in the file has a similar name or the same amounts. */
  | { readonly code: "similar_name"; readonly name: string; readonly member: string }
  /** Several members have this name. */
  | { readonly code: "several_matches"; readonly name: string }
  /** Two people in the file match the same member. */
  | { readonly code: "same_member"; readonly name: string; readonly member: string }
  /** `--as` names a person who is not in the file. */
  | { readonly code: "unknown_alias"; readonly name: string };

/** The file's people. An existing member has an id, and a person who is new to the group has none. */
export type MatchedPeople = readonly (Person | { readonly id: undefined; readonly name: string })[];

type MatchHints = {
  /** Maps names in the file to names in the group. */
  readonly aliases: ReadonlyMap<string, string>;
  /**
   * Counts the rows in which the column at index `person` has the same amount as `member` has in the corresponding
   * ledger entry.
   */
  readonly countMatchingRows: (person: number, member: string) => number;
};

/**
 * Matches the file's people to members by name, ignoring case, accents and spacing. An unknown name is a new member,
 * unless it may be the new name of a member who is missing from the file. In that case `aliases` must resolve it.
 */
export function matchPeople(
  people: readonly string[],
  members: readonly Person[],
  { aliases, countMatchingRows }: MatchHints,
): Result<MatchedPeople, readonly NameAmbiguity[]> {
  const ambiguities: NameAmbiguity[] = [...aliases.keys()]
    .filter((name) => !people.includes(name))
    .map((name) => ({ code: "unknown_alias", name }));
  const usedKeys = new Set<string>();
  const memberNames = new Set(people.map((name) => aliases.get(name) ?? name));
  const matched = people.map((name) => {
    const memberName = aliases.get(name) ?? name;
    // Rene and René are two people if the file has both.
    const candidates = members.filter(
      (each) => !memberNames.has(each.name) || foldCase(each.name) === foldCase(memberName),
    );
    const [member, ...otherMatches] = findMembersByName(memberName, candidates);
    if (otherMatches.length > 0) ambiguities.push({ code: "several_matches", name: memberName });
    const match = member ?? { id: undefined, name: memberName };
    const key = match.id ?? foldCase(memberName);
    if (usedKeys.has(key)) ambiguities.push({ code: "same_member", name, member: match.name });
    usedKeys.add(key);
    return match;
  });
  const unmatchedNames = new Map(
    [...people.entries()].filter(
      ([index, name]) => matched[index]?.id === undefined && !aliases.has(name),
    ),
  );
  const absentMembers = new Set(members.filter(({ id }) => !usedKeys.has(id)));
  const findByAmounts = (index: number) =>
    [...absentMembers]
      .map((member) => ({ member, count: countMatchingRows(index, member.id) }))
      .filter(({ count }) => count > 0)
      .sort((one, other) => other.count - one.count)[0]?.member;
  for (const find of [
    (index: number) => findSimilarMember(people[index] ?? "", [...absentMembers]),
    findByAmounts,
  ]) {
    for (const [index, name] of unmatchedNames) {
      const member = find(index);
      if (member === undefined) continue;
      ambiguities.push({ code: "similar_name", name, member: member.name });
      unmatchedNames.delete(index);
      absentMembers.delete(member);
    }
  }
  return ambiguities.length > 0 ? failure(ambiguities) : success(matched);
}

function findMembersByName(name: string, members: readonly Person[]): readonly Person[] {
  const exact = members.filter((member) => member.name === name);
  return exact.length > 0
    ? exact
    : members.filter((member) => foldName(member.name) === foldName(name));
}

/** Finds a member whose name resembles `name`: Ann Rao for `Ann R.`, `Ann`, `Ann Sato` or a typo. */
function findSimilarMember(name: string, members: readonly Person[]): Person | undefined {
  const words = splitWords(name);
  const prefixMatch = members.find((member) => {
    const memberWords = splitWords(member.name);
    const count = Math.min(words.length, memberWords.length);
    return words
      .slice(0, count)
      .every((word, index) => isEitherPrefix(word, memberWords[index] ?? ""));
  });
  if (prefixMatch !== undefined) return prefixMatch;
  const names = members.map((member) => foldName(member.name));
  const closestName = findClosestName(foldName(name), names, { swapCost: 2 });
  const closestMember = members[names.indexOf(closestName ?? "")];
  return closestMember ?? members.find((member) => splitWords(member.name)[0] === words[0]);
}

function isEitherPrefix(one: string, other: string): boolean {
  return one.startsWith(other) || other.startsWith(one);
}

function splitWords(name: string): readonly string[] {
  return foldName(name)
    .split(/[^\p{L}\p{N}]+/u)
    .filter((word) => word !== "");
}

/** Removes accents, case and repeated spaces, independently of the locale. */
function foldName(name: string): string {
  return foldCase(name.normalize("NFKD").replaceAll(/\p{M}/gu, ""));
}

/** Removes case and repeated spaces, but keeps accents. */
function foldCase(name: string): string {
  return name.normalize("NFKD").replaceAll(/\s+/g, " ").trim().toLowerCase();
}
