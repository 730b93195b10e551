import { type Result, success } from "@receipts/formats/result.ts";
import type { Session } from "../store/database.ts";
import { getText } from "../store/row.ts";
import type { NamedEntity } from "./find-name.ts";
import { type GroupWithMembers, readGroupMembers } from "./groups.ts";

/** A group whose name and members no other transaction can change until this one ends. */
export type LockedGroup = GroupWithMembers & {
  /** Whether the group is not stored yet. */
  readonly isNew: boolean;
};

/**
 * Locks the group that `find` returns, and then reads its members. Every operation calls it before it writes, and
 * before it reads anything that its events depend on (see the SQL function `lock_group`).
 */
export async function lockGroup<Problem>(
  session: Session,
  find: () => Promise<Result<NamedEntity, Problem>>,
): Promise<Result<LockedGroup, Problem>> {
  let lockedId: string | undefined;
  for (;;) {
    const found = await find();
    if (!found.ok) return found;
    const { id, name } = found.value;
    await session.query("select lock_group($1::uuid)", [id]);
    const [row] = await session.query("select name from groups where group_id = $1::uuid", [id]);
    const isNew = row === undefined;
    if (isNew || getText(row, "name") === name || id === lockedId)
      return success({ id, name, isNew, members: await readGroupMembers(session, id) });
    // The group was renamed while this transaction waited, so the name may now mean another group, or none.
    lockedId = id;
  }
}
