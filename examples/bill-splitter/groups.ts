import { addPeople, type Member, members, orThrow, record } from "evenly";
import { type App, type Request, toWriteOptions } from "./app.ts";

export async function signUp({ pool }: App, name: string): Promise<string> {
  const user = crypto.randomUUID();
  await pool.query("insert into app.users values ($1, $2)", [user, name]);
  return user;
}

/** Deletes a user's name, notes and notifications. Their entries stay, under an id that no longer identifies anyone. */
export async function deleteAccount({ pool, user }: Request): Promise<void> {
  await pool.query("delete from app.users where id = $1", [user]);
}

export async function createGroup(request: Request, name: string): Promise<string> {
  const { ledger, user } = request;
  const id = crypto.randomUUID();
  orThrow(await record(ledger, { groups: [{ id, name, members: [{ id: user, name: user }] }] }));
  return id;
}

/** Adds a user to a group, or brings back one who has left. */
export async function invite(request: Request, group: string, guest: string): Promise<void> {
  const { ledger } = request;
  const { groupName: name } = await requireMember(request, group);
  const people = [{ id: guest, name: guest }];
  orThrow(await record(ledger, { groups: [{ id: group, name, members: people }] }));
  orThrow(await addPeople(ledger, { group, members: [guest] }, toWriteOptions(request)));
}

/** Returns the user's groups, with their balances in each. */
export async function listMyGroups({ ledger, user }: Request): Promise<readonly Member[]> {
  const memberships = orThrow(await members(ledger, { member: user }));
  return memberships.filter(({ left }) => left === null);
}

/** Returns a group's members with their balances and real names. A deleted account has the name null. */
export async function listMembers(request: Request, group: string) {
  await requireMember(request, group);
  const list = orThrow(await members(request.ledger, { group }));
  const { rows } = await request.pool.query<{ id: string; name: string }>(
    "select id, name from app.users where id = any($1)",
    [list.map(({ member }) => member)],
  );
  const names = new Map(rows.map(({ id, name }) => [id, name]));
  return list.map((each) => ({ ...each, name: names.get(each.member) ?? null }));
}

/** Throws unless the user is in the group with this id. evenly itself checks no permissions. */
export async function requireMember(request: Request, group: string): Promise<Member> {
  const membership = (await listMyGroups(request)).find((each) => each.group === group);
  if (membership !== undefined) return membership;
  throw new Error("you are not a member of this group", { cause: { code: "forbidden" } });
}
