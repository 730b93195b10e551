import { afterAll, expect, test } from "vitest";
import { startServer } from "../database/start-server.ts";
import { parseRaceFile } from "../front-ends/files/parse-file.ts";
import { raceFile } from "../front-ends/files/race-transactions.ts";
import { renderRaceText } from "../result/text/text.ts";

// `scheduler/varying.test.ts` has the further forms of rows and responses.

const server = await startServer();
afterAll(() => server.stop());

const setup = `create table products (id uuid default gen_random_uuid(), number int, stock int);
  insert into products (number, stock) select n, 10 * n from generate_series(1, 12) as n;`;

function race(ana: string, ben: string, rule = "") {
  const text = `-- setup\n${setup}\n-- transaction ana\n${ana}\n-- transaction ben\n${ben}\n${rule}`;
  const parsed = parseRaceFile(text);
  if (!parsed.ok) throw new Error(JSON.stringify(parsed.error));
  const source = { path: "race.sql", sha256: "0".repeat(64) };
  const options = { source, levels: ["read committed"], runsMax: 2000 } as const;
  return raceFile(server.directory, parsed.value.file, options);
}

test.for([
  [
    "lists products at random",
    "select number, stock from products where number > 1 order by random();",
  ],
  [
    "stores rows in a random order",
    "insert into products select gen_random_uuid(), n, n from generate_series(21, 32) as n order by 1;",
  ],
])(
  "a purchase that %s loses an update without a row lock, and passes with one",
  async ([, statement]) => {
    const judge = async (lock: string) => {
      const purchase = `begin; select stock from products where number = 1 ${lock};
        update products set stock = /*stock*/1 - 1 where number = 1; ${statement} commit;`;
      return renderRaceText(await race(purchase, purchase), 100);
    };
    expect(await judge("")).toMatch(/BROKEN.*products\.stock = 9 instead of 8/s);
    const locked = await judge("for update");
    expect(locked).toMatch(/^read committed +good/m);
    expect(locked).not.toContain("differ between runs");
  },
);

test("a race with a rule masks a returned id in its tables, although the first interleaving does not store it", async () => {
  const { contents } = await race(
    "update products set stock = 0 where number = 1;",
    `insert into products (number) select 13 from products where number = 1 and stock > 0 returning id;
    update products set stock = 1 where number = 1;`,
    "-- rule: it fails\nselect false;",
  );
  expect(contents.flat()).toContainEqual([{ varies: true }, "13", null]);
});
