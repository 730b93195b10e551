import { readFileSync, writeFileSync } from "node:fs";
import path from "node:path";
import { describe, expect, test } from "vitest";
import { scratchDirectory } from "./fixture-files.ts";
import { installedPackages } from "./installed-packages.ts";

const { run } = installedPackages("yichus", "evenly");

/** Runs a command beside some files, and expects exit code 0. */
function runWith(files: Record<string, string>, program: "yichus" | "evenly", line: string) {
  const directory = scratchDirectory();
  for (const [name, text] of Object.entries(files)) writeFileSync(path.join(directory, name), text);
  const { status, stdout, stderr } = run(program, line.split(" "), directory);
  expect(status, stderr).toBe(0);
  return { stdout, read: (name: string) => readFileSync(path.join(directory, name), "utf8") };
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
    const { read } = runWith(
      { [name]: text, "rules.json": rules, "batch.json": "[]" },
      "yichus",
      `admit rules.json --batch batch.json --state ${name} --next-state next.json --key-column account --balance-column balance`,
    );
    expect(JSON.parse(read("next.json"))).toMatchObject([{ account: "ann", balance: "12" }]);
  });

  test("is imported as a sheet", () => {
    const sheet =
      "sep=,\nDate;Description;Amount;Payer;Notes, other\n2026-10-01;Rent;12,50;Ann;x\n2026-10-02;Tea;2,00;Ben;y\n";
    const { stdout } = runWith(
      { "s.csv": sheet },
      "evenly",
      "import s.csv --group Flat --currency EUR --data ledger --dry-run",
    );
    expect(stdout).toMatch(/Ann.*5\.25/);
  });
});
