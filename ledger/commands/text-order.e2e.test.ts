import { expect, test } from "vitest";
import { useSharedLedgers } from "../testing/shared-ledgers.testing.ts";
import { createTestShell } from "../testing/shell.ts";

const ledgers = useSharedLedgers();

/** In code point order. UTF-16 would put the emoji before the full-width letter. */
const names = ["Ann", "Anna", "Zoe", "bea", "Ｃｙ", "🙂"];

test.each(["one", "two"])("text lists members by name, with the ids of seed %s", async (seed) => {
  const { run, write } = createTestShell(await ledgers.fresh(), seed);
  const added = await write(
    `group add Trip ${names.toReversed().join(" ")}`,
    "add Hotel 60 EUR --paid Zoe=20,Anna=15,Ann=25",
  );
  const sentence =
    "Ann, Anna and Zoe paid 60.00 EUR for “Hotel”, shared by Ann, Anna, Zoe, bea, Ｃｙ and 🙂.";
  expect(added).toContain(`${sentence} ${names.map((name) => `${name} 10.00 EUR`).join(", ")}.`);
  expect((await run("log --format json")).out).toContain(sentence);

  await write("add Tea 600 JPY --paid Zoe");
  const listed = (await run("balances")).out.matchAll(/^ {2}(\S+) .* (\w+)$/gm);
  expect([...listed].map(([, name, currency]) => `${currency} ${name}`)).toEqual(
    ["EUR", "JPY"].flatMap((currency) => names.map((name) => `${currency} ${name}`)),
  );
  const { groups } = JSON.parse((await run("balances --format json")).out);
  const keys: string[] = groups[0].balances.map(
    ({ currency, member }: Record<string, string>) => `${currency} ${member}`,
  );
  expect(keys).toEqual(keys.toSorted());
});
