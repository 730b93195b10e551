import { writeFileSync } from "node:fs";
import path from "node:path";
import { afterAll, beforeAll, expect, test } from "vitest";
import { scratchDirectory } from "./fixture-files.ts";
import { installedPackages } from "./installed-packages.ts";
import { startPostgres } from "./support.ts";

const { run } = installedPackages("evenly");
let server: Awaited<ReturnType<typeof startPostgres>>;

beforeAll(async () => {
  server = await startPostgres();
  evenly(["migrate"]);
});
afterAll(() => server.stop());

/** Runs a command, and expects exit code 0. */
function evenly(args: readonly string[], cwd?: string) {
  const ended = run("evenly", [...args, "--database", server.url], cwd);
  expect(ended.status, `evenly ${args.join(" ")}: ${ended.stdout}${ended.stderr}`).toBe(0);
  return ended;
}

/** Creates a group of Ann and Ben. Its sheets have `columns` after the four required ones. */
function createGroup(group: string, columns: readonly string[] = []) {
  evenly(["group", "add", group, "Ann", "Ben", "--yes"]);
  const directory = scratchDirectory();
  const header = ["Date,Description,Amount,Payer", ...columns].join();
  return {
    importSheet: (file: string, rows: readonly string[], flags: readonly string[] = []) => {
      writeFileSync(path.join(directory, file), [header, ...rows].join("\n"));
      return evenly(["import", file, "--group", group, "--currency", "EUR", ...flags], directory);
    },
    readAnnBalance: () => {
      const { stdout } = evenly(["balances", "--group", group, "--format", "json"]);
      const balances: { name: string; minor: string }[] = JSON.parse(stdout).groups[0].balances;
      return balances.find(({ name }) => name === "Ann")?.minor;
    },
  };
}

test.each([
  {
    kind: "computed shares",
    columns: ["Split between", "Ann owes", "Ben owes"],
    rows: ['2026-01-02,Pizza,10,Ann,"Ann, Ben",5,5', "2026-01-03,Tea,4,Ann,Ben,0,4"],
    balance: "900",
    warns: false,
  },
  {
    kind: "a running balance",
    columns: ["Ann balance", "Ben balance"],
    rows: ["2026-01-02,Pizza,10,Ann,5,-5", "2026-01-03,Tea,4,Ben,3,-3"],
    balance: "300",
    warns: false,
  },
  {
    kind: "a shop that has a member's name",
    columns: ["Shop"],
    rows: [
      "2026-01-02,Pizza,10,Ann,Roma",
      "2026-01-03,Nails,4,Ann,Ben & Sons",
      "2026-01-09,Pasta,8,Ann,Roma",
    ],
    balance: "1100",
    warns: true,
  },
])("a sheet with $kind is imported, as in release 0.8.0", (sheet) => {
  const { importSheet, readAnnBalance } = createGroup(sheet.kind, sheet.columns);
  const { stderr } = importSheet("flat.csv", sheet.rows);
  expect(stderr.includes("warning")).toBe(sheet.warns);
  expect(readAnnBalance()).toBe(sheet.balance);
});
