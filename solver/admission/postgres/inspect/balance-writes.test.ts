import { expect, test } from "vitest";
import { assignsBalance } from "./balance-writes.ts";

const table = { schema: "public", name: "accounts", balance: { name: "balance" } };

test.for([
  "update accounts set balance = 0",
  'UPDATE ONLY "public"."accounts" AS a SET low = f(1, 2), "balance"=0',
  "update accounts /* fee; */ set note = ';--', low = a is distinct from b, balance = 0",
  "update accounts set low = (select true from holds), balance = 0",
  "update accounts set (low, balance) = (true, 0)",
  "with u as (update accounts set balance = 0 returning 1) update mirror set n = 1",
  "insert into accounts (account) select a from h on conflict (account) do update set balance = 0",
  "merge into accounts using h on a = account when matched then update set balance = 0",
  "create function f() returns void as $f$ begin if x then update accounts set balance = 0; end if; end $f$",
  "do $$ begin execute 'update accounts set note = ''x'', balance = 0'; end $$",
])("%s assigns the balance", (sql) => {
  expect(assignsBalance(table, sql)).toBe(true);
});

test.for([
  "with u as (update accounts set low = true returning account, balance) update mirror m set balance = u.balance from u",
  "create function f() returns void as $$ begin -- update accounts set balance = 0\n null; end $$",
  "select 1 /* update accounts set balance = 0 */",
  "update accounts set low = coalesce(null, balance = 0)",
  "update accounts set flags = array[true, balance = 0] where balance = 0",
  "update accounts set low = true returning account, balance = 0",
  "update accounts set low = true; update mirror set balance = 0",
  "update archive.accounts set balance = 0",
])("%s does not assign the balance", (sql) => {
  expect(assignsBalance(table, sql)).toBe(false);
});
