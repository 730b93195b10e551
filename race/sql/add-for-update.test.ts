import { expect, test } from "vitest";
import { addForUpdate } from "./add-for-update.ts";
import { toReadKey } from "./literals.ts";

test.for([
  ["select n from t", "select n from t for update"],
  ["select n from t; -- last", "select n from t for update; -- last"],
  ["select ';' from t /*file='a.ts'*/", "select ';' from t for update /*file='a.ts'*/"],
  ["select 'for update' from t limit 1", "select 'for update' from t limit 1 for update"],
  ["select n from t for share", "select n from t for share for update"],
  ["select n from t FOR UPDATE nowait", undefined],
  ["select 1; select 2", undefined],
  ["update t set n = 1 returning n", undefined],
  ["declare cursor for select n from t", undefined],
])("addForUpdate turns %j into %j", ([text = "", expected]) => {
  expect(addForUpdate(text)).toBe(expected);
});

test("queries are the same read if they differ only in values, and not if they differ in a name or a parameter", () => {
  const key = toReadKey("select n from t1 where id = 1 and a = 'x' and b = $1");
  expect(toReadKey("select n from t1 where id = 22 and a = (varies) and b = $1;")).toBe(key);
  expect(toReadKey("select n from t2 where id = 1 and a = 'x' and b = $1")).not.toBe(key);
  expect(toReadKey("select n from t1 where id = 1 and a = 'x' and b = $2")).not.toBe(key);
});
