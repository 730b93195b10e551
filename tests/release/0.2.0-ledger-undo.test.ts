import { execFileSync } from "node:child_process";
import { readFileSync } from "node:fs";
import path from "node:path";
import { brotliDecompressSync } from "node:zlib";
import { expect, onTestFinished, test } from "vitest";
import { createNodeServices } from "../../ledger/commands/node-services.ts";
import { createTestShell } from "../../ledger/testing/shell.ts";
import { fixturePath, scratchDirectory } from "./fixture-files.ts";

/** The CSV file that evenly release 0.2.0 imported into the group Club. */
const clubCsv = `Date,Description,Category,Cost,Currency,Ida Berg,Omar Nasr,Pia Roth
2026-09-01,Court rent,Sports,100.00,CHF,66.66,-33.33,-33.33
2026-09-08,Balls,Sports,9.00,CHF,-3.00,6.00,-3.00
2026-09-08,Balls,Sports,9.00,CHF,-3.00,6.00,-3.00
2026-09-12,"Dinner, two paid",Dining out,90.00,EUR,20.00,10.00,-30.00
2026-09-20,Pia R. paid Ida B.,Payment,20.00,CHF,-20.00,0.00,20.00
2026-09-30,Total balance, , ,CHF,40.66,-21.33,-19.33
2026-09-30,Total balance, , ,EUR,20.00,10.00,-30.00
`;

test("the commands and the import stored by release 0.2.0 are recognised and can all be undone", async () => {
  const directory = scratchDirectory();
  const input = brotliDecompressSync(readFileSync(fixturePath("0.2.0/ledger/folder.tar.br")));
  execFileSync("tar", ["-xf", "-", "-C", directory], { input });
  const ledger = await createNodeServices().open(
    { data: path.join(directory, "folder") },
    "change",
  );
  onTestFinished(() => ledger.close());
  const { run, write, balances } = createTestShell(ledger);

  const importCommand = "import a.csv --own --group Club";
  expect((await run(importCommand, { csv: clubCsv })).out).toBe(
    "Club: 0 new entries, 5 already imported\n",
  );
  expect((await run(importCommand, { csv: clubCsv.replace(/.*Dinner.*\n/, "") })).err).toContain(
    ": 2026-09-12 Dinner, two paid",
  );
  await write("undo --group Club");
  expect(await balances("Club")).toEqual([]);

  expect(await write("undo --group 京都")).toContain("“Tea”");
  // settle-up --record wrote four exchanges and two payments.
  expect((await write("undo --group 京都")).match(/was reversed/g)).toHaveLength(6);

  expect(await write("undo --group Flat")).toContain("“Soap”");
  expect(await write("undo --group Flat")).toBe("Rejoined Flat: Carl.\n");
  // Sixteen earlier commands, among them edits, deletions and undos.
  for (let count = 0; count < 16; count += 1) await write("undo --group Flat");
  expect(await balances("Flat")).toEqual([]);
  expect((await run("undo --group Flat --yes")).err).toContain("nothing left to undo");
  expect(await run("verify-ledger")).toMatchObject({ status: 0 });
});
