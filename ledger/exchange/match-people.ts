import { findClosestName } from "@receipts/command-line/closest-name.ts";
import { failure, type Result, success } from "@receipts/formats/result.ts";

export type Person = { readonly id: string; readonly name: string };

/** The reason that a name in the file cannot be matched to a member with certainty. */
export type NameAmbiguity =
  /** A member without a column has a similar name, or the same amounts. */
  | { readonly code: "near"; readonly name: string; readonly member: string }
  /** Several members have this name. */
  | { readonly code: "several"; readonly name: string }
  /** Two people in the file match the same member. */
  | { readonly code: "same"; readonly name: string; readonly member: string }
  /** `--as` names a person who is not in the file. */
  | { readonly code: "not_there"; readonly name: string };

/** The file's people: existing members with their ids, and new names without. */
export type MatchedPeople = readonly (Person | { readonly id: undefined; readonly name: string })[];

type MatchHints = {
  /** Maps names in the file to names in the group. */
  readonly aliases: ReadonlyMap<string, string>;
  /** Counts the rows in which a column has the amount that a member has in the ledger. */
  readonly sharedRows: (person: number, member: string) => number;
};

/**
 * Matches the file's people to members by name, ignoring case, accents and spacing. An unknown name is a new member,
 * unless it may be the new name of a member who is missing from the file. In that case `aliases` must resolve it.
 */
export function matchPeople(
  people: readonly string[],
  members: readonly Person[],
  { aliases, sharedRows }: MatchHints,
): Result<MatchedPeople, readonly NameAmbiguity[]> {
  const ambiguities: NameAmbiguity[] = [...aliases.keys()]
    .filter((name) => !people.includes(name))
    .map((name) => ({ code: "not_there", name }));
  const usedKeys = new Set<string>();
  const matched = people.map((name) => {
    const memberName = aliases.get(name) ?? name;
    const [member, ...otherMatches] = findMembersByName(memberName, members);
    if (otherMatches.length > 0) ambiguities.push({ code: "several", name: memberName });
    const match = member ?? { id: undefined, name: memberName };
    const key = match.id ?? foldName(memberName);
    if (usedKeys.has(key)) ambiguities.push({ code: "same", name, member: match.name });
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
      .map((member) => ({ member, count: sharedRows(index, member.id) }))
      .filter(({ count }) => count > 0)
      .sort((one, other) => other.count - one.count)[0]?.member;
  for (const find of [
    (index: number) => findSimilarMember(people[index] ?? "", [...absentMembers]),
    findByAmounts,
  ]) {
    for (const [index, name] of unmatchedNames) {
      const member = find(index);
      if (member === undefined) continue;
      ambiguities.push({ code: "near", name, member: member.name });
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
  const abbreviated = members.find((member) => {
    const memberWords = splitWords(member.name);
    const count = Math.min(words.length, memberWords.length);
    return words
      .slice(0, count)
      .every((word, index) => isEitherPrefix(word, memberWords[index] ?? ""));
  });
  if (abbreviated !== undefined) return abbreviated;
  const names = members.map((member) => foldName(member.name));
  const typo = members[names.indexOf(findClosestName(foldName(name), names) ?? "")];
  return typo ?? members.find((member) => splitWords(member.name)[0] === words[0]);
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
  return name
    .normalize("NFKD")
    .replaceAll(/\p{M}/gu, "")
    .replaceAll(/\s+/g, " ")
    .trim()
    .toLowerCase();
}
