import { expect, test } from "vitest";
import { describeStatement, type StatementDescription } from "./describe.ts";
import { replaceLiterals } from "./literals.ts";
import { createClassifier } from "./visibility.ts";

test.for([
  ["/* a; b */ SELECT ';', $x$ ; $x$, \";\" -- ;\n;", "query"],
  ["update t set n = $1", "query"],
  ["update t set n = 1; commit", "other"],
  ["select E'\\''; commit", "other"],
  ["select 1 /* /* */ ' */; commit -- '", "other"],
  ["set local role app", "session-only"],
  ["set constraints all immediate", "other"],
  ["release savepoint s", "release"],
  ["rollback to s", "other"],
  ["commit and chain", "other"],
  ["COMMIT;", "end"],
  ["-- step: cache", "other"],
] as const)("describeStatement classifies %j as %s", ([text, kind]) => {
  expect(describeStatement(text).kind).toBe(kind);
});

test.for([
  [
    `select 'a''b', 12, 1234567, 0.5, t1234567, "x" /* id */`,
    `select ?, 12, ?, ?, t1234567, "x" ?`,
  ],
  ['ROLLBACK TO SAVEPOINT "a-1"', "ROLLBACK TO SAVEPOINT ?"],
  ['DECLARE "c_1" CURSOR FOR SELECT "a" FROM "t"', 'DECLARE ? CURSOR FOR SELECT "a" FROM "t"'],
  ['DECLARE c CURSOR FOR TABLE "t"', 'DECLARE c CURSOR FOR TABLE "t"'],
  ['FETCH FORWARD 100 FROM "c_1"', "FETCH FORWARD 100 FROM ?"],
  ['CLOSE "c_1"', "CLOSE ?"],
  ["savepoint trx12", "savepoint ?"],
] as const)("replaceLiterals turns %j into %j", ([text, shape]) => {
  expect(replaceLiterals(text, () => "?")).toBe(shape);
});

test.for<readonly [string, Partial<StatementDescription>]>([
  ["START TRANSACTION; set local a = 1;;", { commands: ["begin", "set"], onlyBegins: true }],
  ["begin; set constraints all immediate", { command: "other", onlyBegins: false }],
  ["/* a */ rollback work to s", { command: "rollback to", endsTransaction: false }],
  ["delete from t; abort", { commands: ["delete", "rollback"], endsTransaction: true }],
  ["(table t) for share", { command: "select", mayWriteOrLock: true }],
  [`select "A""b", 'update' -- c`, { names: ["select", 'a"b'], mayWriteOrLock: false }],
])("describeStatement describes %j as %j", ([text, description]) => {
  expect(describeStatement(text)).toMatchObject(description);
});

test.for([
  ["select 1 from pg_class", ["catalog"]],
  ['select 1 from "a""b"', ["always"]],
  ['select 1 from U&"\\0074"', ["always"]],
  ["discard plans; discard all; discard temp", ["never", "unlock", "always"]],
] as const)("the visibility of %j to other calls is %j", ([text, visibilities]) => {
  const relations = new Map(["t", 's."a""b"'].map((name, oid) => [oid, { name }]));
  expect(createClassifier({ relations, code: { functions: new Map() } })(text)).toEqual(
    visibilities,
  );
});
