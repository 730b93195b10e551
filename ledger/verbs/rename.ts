import { failed } from "../api/result.ts";
import { done } from "../outcome.ts";
import type { Result } from "../types.ts";
import { isSameName, type Named } from "./find-name.ts";
import { sameGroup } from "./groups.ts";
import { writeNote } from "./notes.ts";
import type { WriteContext } from "./record-entry.ts";

/** Renames the context's group, and returns the id of the note that records it. Needs an owner's transaction. */
export async function setGroupName(
  { session, group, fact }: WriteContext,
  to: string,
): Promise<Result<string>> {
  const other = await sameGroup(session, to);
  if (!other.ok) return other;
  if (other.value !== undefined && other.value.id !== group.id) return taken(to, "this ledger");
  await session.query("update groups set name = $2 where group_id = $1::uuid", [group.id, to]);
  const head = await fact("rename");
  await writeNote(session, { type: "group.renamed", ...head, from: group.name, to });
  return done(head.id);
}

/** Like `setGroupName`, for a member. */
export async function setMemberName(
  { session, group, fact }: WriteContext,
  { id: member, name: from }: Named,
  to: string,
): Promise<Result<string>> {
  const update = "update members set name = $3 where group_id = $1::uuid and member_id = $2::uuid";
  // A member whose addition was undone cannot be deleted, but gives up the name.
  for (const { id, name, isRemoved } of group.members) {
    if (!isRemoved || id === member || !isSameName(name, to)) continue;
    await session.query(update, [group.id, id, `${[...name].slice(0, 190).join("")} (removed)`]);
  }
  await session.query(update, [group.id, member, to]);
  const head = await fact(`rename ${member}`);
  await writeNote(session, { type: "member.renamed", ...head, member, from, to });
  return done(head.id);
}

/** Renames a member, unless another member has the name, in any letter case. */
export async function renameMember(
  context: WriteContext,
  member: Named,
  to: string,
): Promise<Result<string>> {
  const { members, name } = context.group;
  const other = members.find(
    (each) => each.id !== member.id && !each.isRemoved && isSameName(each.name, to),
  );
  return other === undefined ? setMemberName(context, member, to) : taken(other.name, name);
}

function taken(name: string, within: string): Result<never> {
  return failed(
    "name_taken",
    `the name ${name} is already used in ${within}: choose another name`,
    name,
  );
}
