import { success } from "@receipts/formats/result.ts";
import { quoteInput } from "@receipts/formats/text/quote-input.ts";
import type { OperationResult } from "../base/result.ts";
import { apiFailure } from "../base/result.ts";
import { isSameName, type NamedEntity } from "../input/find-name.ts";
import { checkNewNames, parseName } from "../input/visible-text.ts";
import type { GroupWithMembers } from "./groups.ts";

/** The people who enter a group. */
export type Arrivals = {
  /** The new members, in the order in which they were named. */
  readonly added: readonly NamedEntity[];
  /** The members who had left, in the group's order. */
  readonly returning: readonly NamedEntity[];
};

/** Decides whom each name or member id stands for: a new member, one who returns, or one who is there already. */
export async function planArrivals(
  { members }: GroupWithMembers,
  names: readonly string[],
  newId: (label: string) => Promise<string>,
): Promise<OperationResult<Arrivals>> {
  const memberIds = new Set(members.map(({ id }) => id));
  const mentionedIds = new Set<string>();
  const added: NamedEntity[] = [];
  for (const name of names) {
    if (memberIds.has(name)) {
      mentionedIds.add(name);
      continue;
    }
    const id = await newId(`member ${name}`);
    // A member with this id was added by this very call, in a release that kept no call records.
    if (memberIds.has(id)) continue;
    const namesakes = members.filter((member) => isSameName(member.name, name));
    for (const namesake of namesakes) mentionedIds.add(namesake.id);
    if (namesakes.length === 0) added.push({ id, name });
  }
  const unclear = checkNewNames(
    added.map(({ name }) => name),
    members,
  );
  if (unclear !== undefined) return unclear;
  if (members.length + added.length === 0)
    return apiFailure("nobody", "no members specified: a group needs at least one");
  const returning = members.filter(({ id, left }) => left !== undefined && mentionedIds.has(id));
  return success({ added, returning });
}

/** Validates names, and rejects a repeated one. */
export function parseMemberNames(input: readonly string[]): OperationResult<readonly string[]> {
  const names: string[] = [];
  for (const each of input) {
    const name = parseName(each);
    if (!name.ok) return name;
    if (names.some((other) => isSameName(other, name.value))) {
      return apiFailure(
        "named_twice",
        `${name.value} is named twice: use a different name for each member`,
      );
    }
    names.push(name.value);
  }
  return success(names);
}

/** Rejects a name that differs only in case from the group's or a member's, because it may be another identifier. */
export function checkExactNames(
  { id, name, members }: GroupWithMembers,
  groupName: string,
  memberNames: readonly string[],
): OperationResult<never> | undefined {
  const isNearMatch = (text: string) =>
    members.some((each) => isSameName(each.name, text)) &&
    members.every((each) => each.id !== text && each.name.normalize() !== text);
  const text = [id, name].includes(groupName) ? memberNames.find(isNearMatch) : groupName;
  if (text === undefined) return undefined;
  return apiFailure(
    "name_taken",
    `${quoteInput(text)} differs from an existing name only in case or width: choose another name`,
    text,
  );
}
