import { expect, test } from "vitest";
import { formatBriefStatement } from "./brief-statement.ts";
import { mayMatch } from "./conditions.ts";
import { readStatementAccess } from "./statement-access.ts";

const tables = [
  { name: "t", columns: ["id", "n"] },
  { name: "shop.Line", columns: ["id", "tId"] },
];

/** Describes each reference, as in `update t id=1 sets n`. */
function describeAccess(text: string): string {
  const { references } = readStatementAccess({ text, parameters: ["7", { varies: true }] }, tables);
  const descriptions = references.map(({ table, action, conditions, overwrittenColumns }) => {
    const { name, columns = [] } = tables[table] ?? {};
    const equalities = conditions.map(({ column, values }) => `${columns[column]}=${values}`);
    const assignments = overwrittenColumns.map((column) => `sets ${columns[column]}`);
    return [action, name, ...equalities, ...assignments].join(" ");
  });
  return descriptions.join("; ");
}

test.for([
  ["select n from t where id = $1 and n in (1, '2') for update", "read t id=7 n=1,2"],
  ["select * from public.t where (1 = id) and (n = 'it''s'::text)", "read t id=1 n=it's"],
  [
    'select 1 from t a join shop."Line" as l on l."tId" = a.id where l.id = 3',
    "read t; read shop.Line id=3",
  ],
  ['select 1 from t, "Line" where t.id = 3', "read t id=3; read shop.Line"],
  ["select exists (select from t where id = 1)", "read t id=1"],
  ["select 1 from t where id = 1 union select 1 from t", "read t id=1; read t"],
  ["select 1 from t where id = 1 or n = 2", "read t"],
  ["select 1 from t where not id = 1 and id >= 2 and n = 1 + 1 and id not in (1)", "read t"],
  ["select 1 from t where case when n > 0 and id = 1 and n < 9 then false else true end", "read t"],
  ["select 1 from t where id = $2 and n = (varies)", "read t"],
  ["select t from other where note = 'from t' -- from t", ""],
  ["update only t set n = 1 + $1, id = id where id = 1", "update t id=1 sets n"],
  ["update t set n = coalesce(t.n, 0)", "update t"],
  ["update t set n = (select 1)", "update t"],
  ["with gone as (delete from t where id = 1) insert into t values (1)", "delete t id=1; insert t"],
  ["insert into t values (1) on conflict (id) do update set n = 1 where t.id = 2", "upsert t"],
])("the statement `%s` accesses: %s", ([text = "", expected]) => {
  expect(describeAccess(text)).toBe(expected);
});

test.for([
  ["1.50", "1.5", true],
  ["true", "t", true],
  ["false", "t", false],
  ["0A1B2C3D00004000800000000000000F", "0a1b2c3d-0000-4000-8000-00000000000f", true],
  ["2026-01-01T00:00:00Z", "2026-01-01 00:00:00+00", true],
  ["-1", "1", false],
  ["9007199254740993", "9007199254740992", false],
] as const)(
  "the written value %s may equal the stored value %s: %s",
  ([written, stored, mayEqual]) => {
    expect(mayMatch([{ column: 0, values: [written] }], [stored])).toBe(mayEqual);
  },
);

test.for([
  [
    'UPDATE "stock_level" SET "allocated" = $1, "updatedAt" = CURRENT_TIMESTAMP WHERE "id" IN ($1)',
    "UPDATE stock_level SET allocated = 7, … WHERE id IN (7)",
  ],
  [
    'INSERT INTO "payment"("createdAt", "updatedAt", "method", "state") VALUES (DEFAULT, DEFAULT, $1, $1)',
    "INSERT INTO payment (…) VALUES (DEFAULT, DEFAULT, 7, 7)",
  ],
  [
    "SELECT p.id FROM payment p LEFT JOIN refund r ON r.payment_id = p.id JOIN cart c ON c.id = p.cart_id WHERE c.id = $1",
    "SELECT p.id FROM payment p LEFT JOIN … WHERE c.id = 7",
  ],
] as const)("%s is shortened between its words", ([text, expected]) => {
  expect(formatBriefStatement({ text, parameters: ["7"] }, 60)).toBe(expected);
});

test("a long ORM statement is shortened to its table and conditions, and its strings stay unchanged", () => {
  const text = `SELECT "shop_user"."id", "shop_user"."first_name", "shop_user"."last_name", "shop_user"."created_at"
    FROM "shop_user" WHERE "shop_user"."email" = 'a.b@"c".org' AND "shop_user"."id" = $1 /*route='x'*/`;
  expect(formatBriefStatement({ text, parameters: ["7"] }, 70)).toBe(
    `SELECT … FROM shop_user WHERE email = 'a.b@"c".org' AND id = 7`,
  );
});
