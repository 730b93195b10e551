import { writeFileSync } from "node:fs";
import path from "node:path";
import { afterAll, beforeAll, expect, test } from "vitest";
import { listReleasesWith, scratchDirectory } from "./fixture-files.ts";
import { installedPackages } from "./installed-packages.ts";
import { commandsOn } from "./ledger-commands.ts";
import { restoreLedger, unpackLedger } from "./restored-ledger.ts";
import { type Server, startPostgres } from "./support.ts";

const installed = installedPackages("evenly");
let server: Server;

beforeAll(async () => {
  server = await startPostgres();
  evenly(["migrate"]);
});
afterAll(() => server.stop());

/** Runs a command, and expects exit code 0. */
function evenly(args: readonly string[], cwd?: string) {
  const ended = installed.run("evenly", [...args, "--database", server.url], cwd);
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
  },
  {
    kind: "a running balance",
    columns: ["Ann balance", "Ben balance"],
    rows: ["2026-01-02,Pizza,10,Ann,5,-5", "2026-01-03,Tea,4,Ben,3,-3"],
    balance: "300",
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
  },
])("a sheet with $kind is imported as in release 0.8.0, once its columns are ignored", (sheet) => {
  const { importSheet, readAnnBalance } = createGroup(sheet.kind, sheet.columns);
  const flags = sheet.columns
    .filter((name) => name !== "Split between")
    .flatMap((name) => ["--column", `${name}=ignore`]);
  const { stderr } = importSheet("flat.csv", sheet.rows, flags);
  expect(stderr).not.toContain("warning");
  expect(readAnnBalance()).toBe(sheet.balance);
});

const trip = [
  "05-01,Train,100",
  "05-02,Lunch,20",
  "05-03,Hotel,300",
  "05-04,Boat,60",
  "05-05,Zoo,30",
];
const inYear = (year: number, rows: readonly string[]) => rows.map((row) => `${year}-${row},Ann`);

test("a file with only corrected rows updates the import that --replaces names", () => {
  const { importSheet, readAnnBalance } = createGroup("Corrections");
  importSheet("trip.csv", inYear(2026, trip));
  const rows = inYear(2026, ["05-02,Lunch,30", "05-06,Boat,60"]);
  importSheet("corrections.csv", rows, [
    "--sheet",
    "trip",
    "--replaces",
    "1",
    "--changed",
    "update",
    "--keep-missing",
  ]);
  expect(readAnnBalance()).toBe("26000");
});

// Earlier releases could not import plain sheets.
test.each([
  { release: "0.6.0", journals: 7, file: "sheet-1.csv", flags: [] },
  { release: "0.7.0", journals: 12, file: "sheet-2.csv", flags: [] },
  { release: "0.8.0", journals: 8, file: "november-2.csv", flags: ["--column", "Who ate=sharers"] },
  { release: "0.9.0", journals: 9, file: "february-1.csv", flags: ["--keep-missing"] },
])(
  "a sheet of release $release gets a name without a journal, and keeps it in a backup",
  ({ release, journals, file, flags }) => {
    const { evenly: stored, directory } = listReleasesWith("ledger/ledger.sql").includes(release)
      ? restoreLedger(installed, server, release)
      : unpackLedger(installed, release);
    const asBills = ["--group", "Flat", "--sheet", "bills"];
    stored(["import", file, ...asBills, ...flags]);
    stored("backup named.backup");

    const restored = commandsOn(installed, ["--database", server.createDatabase().url], directory);
    const countJournals = () =>
      JSON.parse(restored("verify-ledger --format json")).scanned.journals;
    restored("restore named.backup");
    expect(countJournals()).toBe(journals);
    // Only the name connects an empty file with the sheet's entries.
    writeFileSync(path.join(directory, "empty.csv"), "Date,Description,Amount,Payer\n");
    restored(["import", "empty.csv", ...asBills, "--drop-missing"]);
    expect(countJournals()).toBeGreaterThan(journals);
  },
);
