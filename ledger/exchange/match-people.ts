import { nearest } from "@receipts/command-line/nearest.ts";
import type { Outcome } from "../outcome.ts";
import { done, refused } from "../outcome.ts";

export type Person = { readonly id: string; readonly name: string };

/** Why a name in the file cannot be matched to a member with certainty. */
export type Doubt =
  /** A member without a column has a similar name, or the same amounts. */
  | { readonly code: "near"; readonly name: string; readonly member: string }
  /** Several members have this name. */
  | { readonly code: "several"; readonly name: string }
  /** Two people of the file would be one member. */
  | { readonly code: "same"; readonly name: string; readonly member: string }
  /** `--as` names a person who is not in the file. */
  | { readonly code: "not_there"; readonly name: string };

/** The file's people: existing members with their ids, and new names without. */
export type Matched = readonly (Person | { readonly id: undefined; readonly name: string })[];

type Evidence = {
  /** Maps names in the file to names in the group. */
  readonly said: ReadonlyMap<string, string>;
  /** Counts the rows in which a column has the amount that a member has in the ledger. */
  readonly sharedRows: (person: number, member: string) => number;
};

/**
 * Matches the file's people to members by name, ignoring case, accents and spacing. An unknown name is a new
 * member, unless it may be the new name of a member whom the file lacks: then `said` has to resolve it.
 */
export function matchPeople(
  people: readonly string[],
  members: readonly Person[],
  { said, sharedRows }: Evidence,
): Outcome<Matched, readonly Doubt[]> {
  const doubts: Doubt[] = [...said.keys()]
    .filter((name) => !people.includes(name))
    .map((name) => ({ code: "not_there", name }));
  const taken = new Set<string>();
  const matched = people.map((name) => {
    const called = said.get(name) ?? name;
    const [member, ...others] = sameNamed(called, members);
    if (others.length > 0) doubts.push({ code: "several", name: called });
    const found = member ?? { id: undefined, name: called };
    const key = found.id ?? folded(called);
    if (taken.has(key)) doubts.push({ code: "same", name, member: found.name });
    taken.add(key);
    return found;
  });
  const unknown = new Map(
    [...people.entries()].filter(([at, name]) => matched[at]?.id === undefined && !said.has(name)),
  );
  const absent = new Set(members.filter(({ id }) => !taken.has(id)));
  const byAmounts = (at: number) =>
    [...absent]
      .map((member) => ({ member, count: sharedRows(at, member.id) }))
      .filter(({ count }) => count > 0)
      .sort((one, other) => other.count - one.count)[0]?.member;
  for (const find of [(at: number) => nearly(people[at] ?? "", [...absent]), byAmounts]) {
    for (const [at, name] of unknown) {
      const member = find(at);
      if (member === undefined) continue;
      doubts.push({ code: "near", name, member: member.name });
      unknown.delete(at);
      absent.delete(member);
    }
  }
  return doubts.length > 0 ? refused(doubts) : done(matched);
}

function sameNamed(name: string, members: readonly Person[]): readonly Person[] {
  const exact = members.filter((member) => member.name === name);
  return exact.length > 0
    ? exact
    : members.filter((member) => folded(member.name) === folded(name));
}

/** Finds a member whose name resembles `name`: Ann Rao for `Ann R.`, `Ann`, `Ann Sato` or a typo. */
function nearly(name: string, members: readonly Person[]): Person | undefined {
  const words = wordsOf(name);
  const short = members.find((member) => {
    const others = wordsOf(member.name);
    const count = Math.min(words.length, others.length);
    return words.slice(0, count).every((word, at) => isShort(word, others[at] ?? ""));
  });
  if (short !== undefined) return short;
  const names = members.map((member) => folded(member.name));
  const typo = members[names.indexOf(nearest(folded(name), names) ?? "")];
  return typo ?? members.find((member) => wordsOf(member.name)[0] === words[0]);
}

function isShort(one: string, other: string): boolean {
  return one.startsWith(other) || other.startsWith(one);
}

function wordsOf(name: string): readonly string[] {
  return folded(name)
    .split(/[^\p{L}\p{N}]+/u)
    .filter((word) => word !== "");
}

/** Removes accents, case and repeated spaces, independently of the locale. */
function folded(name: string): string {
  return name
    .normalize("NFKD")
    .replaceAll(/\p{M}/gu, "")
    .replaceAll(/\s+/g, " ")
    .trim()
    .toLowerCase();
}
