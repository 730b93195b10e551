import { readFileSync, writeFileSync } from "node:fs";
import path from "node:path";
import { describe, expect, test } from "vitest";
import { scratchDirectory } from "./fixture-files.ts";
import { installedPackages } from "./installed-packages.ts";

const { run } = installedPackages("yichus", "evenly");

/** Writes some files to a new directory. `succeed` runs a command there, and expects exit code 0. */
function createFiles(files: Record<string, string>) {
  const directory = scratchDirectory();
  for (const [name, text] of Object.entries(files)) writeFileSync(path.join(directory, name), text);
  const succeed = (program: "yichus" | "evenly", line: string) => {
    const { status, stdout, stderr } = run(program, line.split(" "), directory);
    expect(status, stderr).toBe(0);
    return stdout;
  };
  return { succeed, read: (name: string) => readFileSync(path.join(directory, name), "utf8") };
}

describe("a table that states the wrong separator, as in release 0.12.0,", () => {
  test.for([
    ["s.csv", "sep=,\naccount;balance;note, other\nann;12;x,y\n"],
    ["s.tsv", "account,\tbalance,\tnote\nann,\t12,\tx\ty\n"],
  ] as const)("is read as the state %s if its columns are named", ([name, text]) => {
    const rules = JSON.stringify({
      operations: { transfer: { takes: ["source"], adds: ["target"], amount: "amount" } },
      limits: { "no overdraft": { atLeast: 0 } },
    });
    const { succeed, read } = createFiles({
      [name]: text,
      "rules.json": rules,
      "batch.json": "[]",
    });
    succeed(
      "yichus",
      `admit rules.json --batch batch.json --state ${name} --next-state next.json --key-column account --balance-column balance`,
    );
    expect(JSON.parse(read("next.json"))).toMatchObject([{ account: "ann", balance: "12" }]);
  });

  test("is imported as a sheet", () => {
    const sheet =
      "sep=,\nDate;Description;Amount;Payer;Notes, other\n2026-10-01;Rent;12,50;Ann;x\n2026-10-02;Tea;2,00;Ben;y\n";
    const { succeed } = createFiles({ "s.csv": sheet });
    succeed(
      "evenly",
      "import s.csv --group Flat --currency EUR --data ledger --column Notes,_other=ignore",
    );
    expect(succeed("evenly", "balances --data ledger")).toMatch(/Ann.*5\.25/);
  });
});
