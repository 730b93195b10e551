import { consume, deliver, entries, type Ledger, members, orThrow } from "evenly";
import type { App, Request } from "./app.ts";

/** Notifies a group's members of each change to its entries. Call it from one worker, such as on a timer. */
export async function notifyOfChanges({ pool, ledger }: App): Promise<void> {
  const consumed = await consume(ledger, { consumer: "notifications" }, async (events) => {
    for (const { id, group, type, payload } of events) {
      const subject =
        payload["expense"] ?? payload["settlement"] ?? payload["writeOff"] ?? payload["exchange"];
      if (typeof subject !== "string") continue;
      const entry = await findEntry(ledger, group, subject);
      if (entry === undefined) continue;
      const users = orThrow(await members(ledger, { group })).map(({ member }) => member);
      await pool.query(
        `insert into app.notifications (user_id, event, type, group_id, entry)
         select id, $2, $3, $4, $5 from app.users where id = any($1) on conflict do nothing`,
        [users, id, type, group, entry.id],
      );
    }
  });
  orThrow(consumed);
}

/** Returns undefined if an event has no entry, as when it was parked or dropped. */
async function findEntry(ledger: Ledger, group: string, subject: string) {
  const read = async () => {
    const found = await entries(ledger, { group, only: [subject] });
    const isMissing = !found.ok && ["no_entry", "unknown_name"].includes(found.problem.code);
    return isMissing ? undefined : orThrow(found)[0];
  };
  const entry = await read();
  if (entry !== undefined) return entry;
  // An event from `record` or plain SQL can reach a consumer before it reaches the ledger.
  orThrow(await deliver(ledger, { at: new Date().toISOString(), seed: crypto.randomUUID() }));
  return read();
}

/** Returns the user's latest notifications, newest first. */
export async function listNotifications({ pool, user }: Request) {
  const { rows } = await pool.query<{ type: string; group: string; entry: string }>(
    `select type, group_id as "group", entry from app.notifications
     where user_id = $1 order by position desc limit 50`,
    [user],
  );
  return rows;
}
