import { expect, test } from "vitest";
import { addBodyPauses, addTextPauses } from "./pause-points.ts";

const names = { relations: new Set(["t"]), functions: new Set(["total"]) };

/** Replaces each pause, in any of its forms, by `^`. */
function mark(text: string): string {
  const forms =
    /if P then end if; |elsif P then |yichus_\d+ boolean := P; |select P; |do \$\$ begin perform P; end \$\$; /g;
  return text.replace(forms, "^");
}

test.for([
  "begin ^update t set n = 1; n := 2; ^delete from t; end",
  "begin ^n := total(); select 1 into n; raise notice 'update t; %', 1; -- delete from t;\nend",
  "declare r t%rowtype; ^n int := (select 1 from t); c cursor for table t; begin ^for r in c loop end loop; end",
  "begin ^if exists (table t) then null; ^elsif exists (table t) then null; else ^lock t; end if; end",
  "begin ^<<again>> while exists (table t) loop for i in 1..2 loop end loop; ^continue; ^end loop; end",
  "#variable_conflict use_column\nbegin ^perform pg_advisory_lock(1); exception when others then ^execute q; end",
])("a PL/pgSQL body gets a pause at each ^ in: %s", (marked) => {
  const code = { body: marked.replaceAll("^", ""), language: "plpgsql", pausesAtEnd: false };
  const { text, isComplete } = addBodyPauses(code, names, () => "P");
  expect([mark(text), isComplete]).toEqual([marked, true]);
});

test.for([
  "begin case when false then null; when exists (table t) then null; end case; end",
  "begin execute 'insert into t table t; delete from t'; end",
])("a PL/pgSQL body cannot be paused at every query in: %s", (body) => {
  const code = { body, language: "plpgsql", pausesAtEnd: false };
  expect(addBodyPauses(code, names, () => "P").isComplete).toBe(false);
});

test.for([
  ["set local x = 1; table t; select 1; ^delete from t", [3], true],
  ["begin; lock t;; ^table t; ^commit", [2, 4], true],
  ["do $$ begin ^delete from t; ^end $$", [], true],
  ["lock t; lock u; ^table t", [2], false],
  ["table t; ^commit; ^table t", [1, 3], false],
  ["do 'begin delete from t; end'", [], false],
  ["table t; copy t from stdin", [], false],
] as const)("a query text gets a pause at each ^ in: %s", ([marked, added, complete]) => {
  const paused = addTextPauses(marked.replaceAll("^", ""), names, () => "P");
  expect([mark(paused.text), paused.addedIndexes, paused.isComplete]).toEqual([
    marked,
    added,
    complete,
  ]);
});
