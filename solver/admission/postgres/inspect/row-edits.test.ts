import { expect, test } from "vitest";
import { mayEditColumn } from "./row-edits.ts";

const toBody = (statements: string, declarations = "") =>
  `${declarations} begin ${statements}; return new; end`;

test.for([
  ["new.balance := 0"],
  ['NEW . /* fee */ "balance"=-1'],
  ["if a then new.balance = 0; end if"],
  ["if a then null; else guard.new.balance := 0; end if"],
  ["loop new.balance = 0; exit; end loop"],
  ["new := jsonb_populate_record(new, patch)"],
  ["old.balance := 0; return old"],
  ["select 1, 2 into strict new.note, new.balance"],
  ["select * into new from drafts"],
  ["update fees set n = 1 returning n into new.balance"],
  ["for new in select * from drafts loop end loop"],
  ["foreach new.balance in array a loop end loop"],
  ["get diagnostics n = row_count, new.balance = row_count"],
  ["call charge(1, new.balance)"],
  ["return charge(new)"],
  ["return new #= patch"],
  ["copy := new; copy.balance := 0; return copy"],
  ["r.balance := 0", "declare r alias for new;"],
  ["null", "declare new accounts := charge();"],
])("a trigger with %s may edit the balance", ([statements = "", declarations]) => {
  expect(mayEditColumn(toBody(statements, declarations), "balance")).toBe(true);
});

test.for([
  ["if new.balance < 0 then raise exception 'new.balance := %', new.balance; end if"],
  ["if new.balance = old.balance then return null; end if"],
  ["new.is_low := new.balance = 0"],
  ["new.note := case when a then new.balance else old.balance end"],
  ["select new.balance into n"],
  ["select n into new.note from fees where new.balance = 0"],
  ["insert into log (a, b) values (new.account, new.balance)"],
  ["insert into log select old, new"],
  ["perform check_row(new); return coalesce(new, old)"],
  ["null -- new.balance := 0\n"],
  ["null", "declare delta bigint := new.balance - old.balance;"],
])("a trigger with %s does not edit the balance", ([statements = "", declarations]) => {
  expect(mayEditColumn(toBody(statements, declarations), "balance")).toBe(false);
});
