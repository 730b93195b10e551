import { expect, test } from "vitest";
import {
  createCommandRunner,
  createCounterFile,
  createShopFlags,
} from "../replay/command.testing.ts";
import { countedUpdate, createSuggester, withRetries, write } from "./suggest.testing.ts";

const suggest = createSuggester(await createCommandRunner());

const getWrappedFixes = (fixes: string) => fixes.slice(fixes.indexOf("With each call in one"));

test("a read outside a transaction gets the verdicts of the same calls with a transaction written by hand", async () => {
  const fixes = await suggest(countedUpdate.replace(/begin;|commit;/g, ""));
  expect(fixes).toMatch(
    /FOR UPDATE +not applicable: .*outside a.*\n.*\n.*\n +serializable +still fails/,
  );
  // The first test of `suggest.e2e.test.ts` has the counts of the transaction that was written by hand.
  expect(getWrappedFixes(fixes)).toMatch(
    /committed +still fails\n +FOR UPDATE +holds in all 8 .*read +holds, but 22 need a retry.* 24 .*able +holds, but 22 /s,
  );
});

test("a wrapped transaction of a file is retried from its first statement", async () => {
  const sql = createCounterFile(`select n from counter; begin; ${write} commit;`);
  expect(getWrappedFixes(await suggest(sql))).toMatch(/serializable +still fails: .*add a retry/);
  expect(getWrappedFixes(await suggest(withRetries(sql)))).toMatch(/serializable +holds in all/);
});

test("only serializable fixes a check-then-insert, and the unique index is unverified", async () => {
  const register = `begin; select exists (select from users where name = 'cy') as taken;
    insert into users select 'cy' where not /*taken*/false; commit;`;
  const fixes = await suggest(`-- setup\ncreate table users (name text);
-- transaction ana\n${register}\n-- transaction ben\n${register}
-- rule: one user\nselect count(*) <= 1 from users;`);
  expect(fixes).toMatch(/FOR UPDATE +still fails.*read +still fails\n +serializable +holds, but/s);
  expect(fixes).toMatch(/Unverified: .* unique index on users/);
});

test("the fixes of an application are verified through the proxy", async () => {
  const flags = { ...createShopFlags("buy"), first: true };
  const fixes = await suggest(undefined, flags);
  expect(fixes).toMatch(/serializable +holds, but 22 need a retry/);
  expect(fixes).toMatch(
    /FOR UPDATE +holds in all 8 interleavings\n +select n from stock for update/,
  );
  expect(fixes).toMatch(/^Note \(FOR UPDATE, repeatable read, serializable\): Only the database/m);
});
