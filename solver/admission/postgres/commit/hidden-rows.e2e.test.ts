import { expect, onTestFinished, test } from "vitest";
import { createRulesFile, transfer, useTestServer } from "../database.testing.ts";
import type { WriteCallback } from "../types.ts";

const { admin, createDatabase } = await useTestServer();

const fee =
  "execute format('update %I set balance = balance - 5 where account = %L', 'accounts', 'house');";
const count = (account: string) =>
  `update accounts set note = 'seen' where account = '${account}';`;
const dynamicCount = `execute $q$${count("ann")}$q$;`;
const asTenant = (sql: string) =>
  `perform set_config('app.tenant', 'house', true); ${sql} perform set_config('app.tenant', '', true);`;

/** Admits a transfer whose write calls a function of a superuser. A policy hides the account `house`. */
async function admitBehindPolicy(attributes: string, body: string) {
  const db = await createDatabase();
  await admin.query(`set search_path = ${db.role};
    insert into accounts values ('house', 1);
    alter table accounts enable row level security, force row level security;
    create policy own on accounts using (account <> 'house' or current_setting('app.tenant', true) = 'house');
    create function inner_fee() returns void language plpgsql as $$ begin ${fee} end $$;
    create function extra() returns void language plpgsql ${attributes} set search_path = ${db.role} as $$ begin ${body} end $$`);
  const rules = createRulesFile({ writes: ["select extra()"], writesPer: "operation" });
  const admitter = await db.open({ sources: [rules] });
  const outcome = await admitter.submit(transfer("t1", "ann", "bo", 10)).then(
    ({ verdict }) => verdict,
    (error: Error) => error.message,
  );
  const { rows } = await admin.query("select balance from accounts where account = 'house'");
  expect(rows).toEqual([{ balance: "1" }]);
  return outcome;
}

test.for([
  ["has its owner's rights", "security definer", fee],
  ["passes its owner's rights on", "security definer", "perform inner_fee();"],
  ["switches the tenant", "", asTenant(fee)],
  ["has another tenant in its definition", "set app.tenant = 'house'", fee],
])(
  "an operation fails if a function that %s may change a hidden balance",
  async ([, attributes = "", body = ""]) => {
    expect(await admitBehindPolicy(attributes, body)).toMatch(
      /Row-level security .* the function "?extra/,
    );
  },
);

test.for([
  ["rights", "security definer", "reached through"],
  ["tenant", "set app.tenant = 'house'", "after"],
])(
  "the error names the function with dynamic SQL, and the one that changes the %s",
  async ([, attributes = "", link]) => {
    expect(await admitBehindPolicy(attributes, "perform inner_fee();")).toContain(
      `the function "inner_fee", ${link} the function "extra", runs`,
    );
  },
);

test.for([
  ["has the role's own rights", "", dynamicCount],
  ["changes a setting that no policy reads", "set app.user_id = '7'", dynamicCount],
  ["has its owner's rights, and assigns no balance", "security definer", count("house")],
  ["switches the tenant, and assigns no balance", "", asTenant(count("house"))],
  ["updates a row that the scan finds", "security definer", `execute $q$${count("cy")}$q$;`],
])(
  "under row-level security, a function that %s is admitted",
  async ([, attributes = "", body = ""]) => {
    expect(await admitBehindPolicy(attributes, body)).toBe("admitted");
  },
);

const define = (body: string) =>
  `create function step(total int, n int) returns int language plpgsql as $$ begin ${body} return n; end $$;
  create aggregate folded(int) (sfunc = step, stype = int, initcond = '0')`;

test.for([
  ["the word execute in a comment and a message", "-- execute\nraise debug 'cannot execute';", []],
  [
    "dynamic SQL",
    "execute 'select 1';",
    [expect.stringMatching(/scans that table.* the function "?step/)],
  ],
] as const)(
  "a service names each cause of a scan once, if an aggregate's function has %s",
  async ([, body, expected]) => {
    const db = await createDatabase();
    await db.sql(define(body));
    const notices: string[] = [];
    const write: WriteCallback = async (_, client) => {
      await client.query(
        `update accounts set note = (select folded(1)) /* execute */ where account = 'ann'`,
      );
    };
    const admitter = await db.open({ write, onNotice: (notice) => notices.push(notice) });
    for (const id of ["t1", "t2"]) await admitter.submit(transfer(id, "ann", "bo", 1));
    expect(notices.filter((notice) => notice.includes("scan"))).toEqual(expected);
  },
);

test("a service whose role may not cancel a statement says so once", async () => {
  const db = await createDatabase();
  await admin.query("revoke execute on function pg_cancel_backend from public");
  onTestFinished(
    async () => void (await admin.query("grant execute on function pg_cancel_backend to public")),
  );
  const notices: string[] = [];
  const admitter = await db.open({ onNotice: (notice) => notices.push(notice) });
  await admitter.submit(transfer("t1", "ann", "bo", 1));
  expect(notices.filter((notice) => notice.includes("pg_cancel_backend"))).toHaveLength(1);
});
