import { randomBytes, randomUUID } from "node:crypto";
import { expect, test } from "vitest";
import { type Call, createJudge } from "./judge.testing.ts";

// `restored-values.test.ts` has the further forms of the value.

const judge = await createJudge();

const hash = () => `$2b$10$${randomBytes(39).toString("base64")}`;

/** Both members start with the same secret, as the users of a test often do. */
const toSchema = (type: string, old: string) =>
  `create table members (id int primary key, name text, secret ${type});
  insert into members values (1, 'kim', '${old}'), (2, 'max', '${old}')`;

/** ana replaces the secret, and ben renames the member. `kept` is the secret that he saves. */
const createCall =
  (create: () => string, kept = "$1"): Call =>
  async (pool, name) => {
    const [{ secret }] = (await pool.query("select secret::text from members where id = 1")).rows;
    await (name === "ana"
      ? pool.query("update members set secret = $1 where id = 1", [create()])
      : pool.query(`update members set name = 'lee', secret = ${kept} where id = 1`, [secret]));
    return "saved";
  };

test.for<[string, string, () => string]>([
  ["a salted hash", "text", hash],
  ["a UUID", "uuid", randomUUID],
])(
  "a stale save that restores %s fails and names the column, and its fix passes",
  async ([, type, create]) => {
    const schema = toSchema(type, create());
    expect(await judge(schema, createCall(create), { first: false })).toMatch(
      /^fails.*BROKEN in 2 of 6.*members.secret gets a replaced value back/s,
    );
    expect(await judge(schema, createCall(create, "coalesce(secret, $1)"))).toMatch(/^passes/);
  },
);

test("a restored value fails every interleaving that continues from it", async () => {
  const call: Call = async (pool, name) => {
    await createCall(hash)(pool, name);
    await pool.query("update members set name = 'sam' where id = 2");
    return "saved";
  };
  expect(await judge(toSchema("text", hash()), call, { first: false })).toContain(
    "BROKEN in 6 of 20",
  );
});

test("a restored time that is close to the new one passes", async () => {
  const now = () => new Date().toISOString();
  const schema = `${toSchema("timestamptz", now())}; update members set secret = now()`;
  expect(await judge(schema, createCall(now))).toMatch(/^passes/);
});

test("a value that every serial order restores passes", async () => {
  const lease: Call = async (pool) => {
    for (const owner of [hash(), "nobody yet"])
      await pool.query("update members set secret = $1", [owner]);
  };
  expect(await judge(toSchema("text", "nobody yet"), lease)).toMatch(/^passes/);
});

test.for([3, 5, 7])("a choice among %i values that include the old one passes", async (count) => {
  let turn = 0;
  const choose: Call = async (pool, name) => {
    await pool.query("select from members");
    await pool.query("update members set name = $1, secret = $2", [
      name,
      `server-${turn++ % count}`,
    ]);
  };
  expect(await judge(toSchema("text", "server-1"), choose)).toMatch(/^passes/);
});
