import { consume, entries, members, orThrow } from "evenly";
import type { App, Request } from "./app.ts";

/** Notifies a group's members of each change to its entries. Call it from one worker, such as on a timer. */
export async function notifyOfChanges({ pool, ledger }: App): Promise<void> {
  const consumed = await consume(ledger, { consumer: "notifications" }, async (events) => {
    for (const { id, group, type, payload } of events) {
      const subject =
        payload["expense"] ?? payload["settlement"] ?? payload["writeOff"] ?? payload["exchange"];
      if (typeof subject !== "string") continue;
      const [entry] = orThrow(await entries(ledger, { group, only: [subject] }));
      const users = orThrow(await members(ledger, { group })).map(({ member }) => member);
      await pool.query(
        `insert into app.notifications (user_id, event, type, group_id, entry)
         select id, $2, $3, $4, $5 from app.users where id = any($1) on conflict do nothing`,
        [users, id, type, group, entry?.id],
      );
    }
  });
  orThrow(consumed);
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
