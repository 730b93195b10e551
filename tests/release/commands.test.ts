import { readFileSync } from "node:fs";
import { describe, expect, test } from "vitest";
import { fixtureLines } from "./fixture-files.ts";
import { installedPackages } from "./installed-packages.ts";
import { getHelp, type ProgramName, usageError } from "./support.ts";

// Complete command lines that use every released flag. They are only parsed, so they may combine
// flags that a command rejects when it runs, such as --database and --data.

const yichusLines = [
  "admit a.bosatsu shop/ --batch b.json --result r.json --carry q.json --mode maximum --replay witness --search-bound 20 --format json --explain --warn",
  "admit a.bosatsu --batch=b.json --mode greedy --replay=all --search-bound=0 --format text",
  "check a.bosatsu --warn --format json",
  "eval Shop::total a.bosatsu --warn --steps 999999999 --format text",
  "export a.bosatsu --batch b.json --to tla --out Admission.tla",
  "export a.bosatsu --batch b.json --to tigerbeetle",
  "hunt a.bosatsu --runs 0 --seed 999999999 --batch found.json",
  "interleave a.bosatsu --scenario s.json --result r.json --replay old.json --bound 1 --format json --warn",
  "test a.bosatsu --warn --format json --result r.json",
  "run Shop/Report a.bosatsu --warn --args 2026 -5 may",
  "verify-certificate r.json",
  "admit rules.json --batch b.csv --state s.csv --next-state n.csv --compact",
  "check a.bosatsu --format text",
  "eval Shop::total a.bosatsu --numbers --format json",
  "interleave a.bosatsu --scenario s.json --format text",
  "test a.bosatsu --filter name --format text",
  "fmt a.bosatsu --check",
  "doc a.bosatsu --result r.json",
  "explain r.json t4 t5",
  "init seats --folder f",
  "watch a.bosatsu --batch b.json --state s.csv --search-bound 8",
  "race a.sql --result r.json --expect e.json --runs 100",
  "lsp --stdio",
  "repl",
  "admit rules.json --batch b.csv --state s.csv --accept-state --key-column k --balance-column b --ignore-column i",
  "admit rules.json --batch b.csv --database d --table t --ids-table i --dry-run --scale 2 --amount-field a --decimal-mark ,",
  "watch rules.json --batch b.csv --state s.csv --key-column k --balance-column b --ignore-column i --scale 2 --amount-field a --decimal-mark .",
  "race a.sql --report r.html --strict --first --logs audit",
  "race --setup s --serve s --call a=/buy --header h:v --rule r --restart --no-sandbox",
  "lsp --stdio --clientProcessId 1",
  "admit rules.json --batch b.csv --database d --table t --version-column v --no-version-column",
  "race a.sql --steps 50 --preemptions 0 --ignore-order rows --suggest --full-trace",
  "race a.sql --replay rc-a1b4a3-fa5-bfda45-0a7818",
  "race --setup s --serve s --prepare p --call a=/buy",
  "admit rules.json --batch b.csv --database d --table t --abort-on-failure",
  "race --setup s --serve s --scan c --save races --ignore-table audit",
  "race --setup s --serve s --scan c --adapter django --port 8000",
  "admit rules.json --batch b.csv --state s.csv --encoding windows-1252",
];

const [storageFlags, outputFlags] = ["--database d --data f", "--format json --result r"];
const entryFlags = `--group Flat --yes ${storageFlags}`;

const evenlyLines = [
  "migrate --database d --data f --schema s",
  `apply e.json ${storageFlags} ${outputFlags} --book b`,
  `attempt s.json ${outputFlags} --book b`,
  `verify-ledger ${storageFlags} --events e --tamper a --tamper b ${outputFlags} --book b --anchor h`,
  `heads ${storageFlags} --events e ${outputFlags}`,
  `execute-schedules --scenario s --model m --database d ${outputFlags}`,
  `rebuild-balances ${storageFlags} --events e --tamper a ${outputFlags} --book b`,
  "rebuild-balances 01990000-0000-7000-8000-000000000090 --data=f --format=text",
  `balances ${storageFlags} --events e --as-of 2026-10-03 --recorded-until 2026-10-03T09:12:00.000Z ${outputFlags}`,
  `paid ${storageFlags} --events e --as-of 2026-10-03 ${outputFlags}`,
  `settle-up ${storageFlags} --events e ${outputFlags}`,
  `feed ${storageFlags} --events e --language ja ${outputFlags}`,
  ...["csv", "jsonl", "hledger", "beancount"].map(
    (to) => `export ${storageFlags} --events e --to ${to}`,
  ),
  "export --events e --to csv --result r",
  "import table.csv --group Flat --result r",
  `relay ${storageFlags} --follow --every 1 --batch 999999999 ${outputFlags}`,
  `relay rebase ${storageFlags}`,
  "relay --data f rebase",
  `status ${storageFlags} --alert-after 1 ${outputFlags}`,
  `parked list ${storageFlags} ${outputFlags}`,
  ...["show", "retry"].map((name) => `parked ${name} EVENT ${storageFlags} ${outputFlags}`),
  `parked drop EVENT --because why ${storageFlags} ${outputFlags}`,
  `group add Flat Ann Bea --yes ${storageFlags}`,
  `group leave Ann --date 2026-10-03 ${entryFlags}`,
  `group list ${storageFlags}`,
  `group rename Jose José ${entryFlags}`,
  `add Rent 1000 EUR --paid Ann --for Ann=2x,Bea --date 2026-10-03 ${entryFlags}`,
  `add Refund -45 EUR --paid Ann ${entryFlags}`,
  ...["pay", "forgive"].map((name) => `${name} Ann Bea 10 EUR --date 2026-10-03 ${entryFlags}`),
  `edit Rent --title Flat --amount 9 --paid Ann --for Bea --date 2026-10-03 ${entryFlags}`,
  `delete Rent ${entryFlags}`,
  `undo ${entryFlags}`,
  ...["balances", "paid", "feed"].map((name) => `${name} --group Flat`),
  `settle-up --in EUR --rate JPY=0.0061 --rate INR=0.011 --record --by Ann --date 2026-10-03 ${entryFlags}`,
  `log --group Flat ${storageFlags} --events e ${outputFlags}`,
  `why Ann --group Flat ${storageFlags} --events e ${outputFlags}`,
  "export --group Flat --to table --names",
  `import table.csv --group Flat ${storageFlags} --own --as A=Ann --drop-missing --payments Zahlung`,
  "import table.csv --group Flat --encoding windows-1250",
  `forgive Ann Bea 10 EUR --force ${entryFlags}`,
  "import table.csv --group Flat --currency EUR",
  "import table.csv --group Flat --column Jour=date --column Avec=other-sharers",
  `backup ledger.backup --overwrite ${storageFlags}`,
  `restore ledger.backup ${storageFlags}`,
  "import table.csv --group Flat --sheet January --dry-run",
  "backup -",
  "restore -",
  "import table.csv --group Flat --sheet Lisbon --date 2026-05-01",
  "import table.csv --group Flat --sheet May --expense Total --keep-missing --replaces 1",
];

const digest = "0".repeat(64);

const receiptsLines = [
  "init",
  "add cities/total --title Total --exit 1 --reads a.csv --needs sh -- sh total.sh",
  "rerun cities/total --all --twice",
  "accept cities/total cities/table --preview",
  "dev",
  "publish public",
  `audit public --rerun --manifest ${digest} --execution ${digest}`,
  "pull-request",
  "add cities/total --writes o --temporary t --dependency d --env A=1 --secret-env B --publish p --withhold w -- sh total.sh",
  "add cities/total --stderr --normalize n --tolerance 1e-6 --timeout 60 -- sh total.sh",
  "remove cities/total",
  "list",
  "status",
  "publish public --allow-unavailable",
  "pull-request --allow-unavailable",
  "accept cities/total --publish p --withhold w --tracked-outputs ignore",
  "audit public --rerun --allow-partial",
  "init --site",
  "audit https://example.org/ --wait 15",
  "add cities/total --recorded --network --historical -- sh total.sh",
  "accept cities/total --record --discard",
  "audit public --against dist --allow-link https://example.org/",
  "pull-request --twice",
  "convert tea.qmd --id tea",
  "accept honey --correction Miscounted",
];

const commandLines = [
  ...yichusLines.map((line) => `yichus ${line}`),
  ...evenlyLines.map((line) => `evenly ${line}`),
  ...receiptsLines.map((line) => `receipts ${line}`),
];

test.each(commandLines)("the released command line is accepted: %s", (line) => {
  expect(usageError(line.split(" "))).toBeUndefined();
});

/** The list has one line for each command: `evenly export --to=csv,jsonl --result`. */
const released = fixtureLines("flags.txt").map((line) => {
  const [command = "", ...flags] = line.split(/ (?=--)/);
  return { command, flags };
});
const commands = released.filter(({ command }) => !command.startsWith("npm "));
const commandsWithFlags = commands.filter(
  ({ command, flags }) => command.includes(" ") && flags.length > 0,
);

test.each(commandsWithFlags)(
  "$command accepts every released flag and choice",
  ({ command, flags }) => {
    const lines = commandLines.filter((line) => `${line} `.startsWith(`${command} `));
    const usedArgs = lines.flatMap((line) => line.split(/[ =]/));
    for (const flag of flags) {
      const [name = "", choices] = flag.split("=");
      if (choices === undefined) expect(usedArgs).toContain(name);
      for (const choice of choices?.split(",") ?? []) {
        expect(usageError(`${lines[0]} ${name} ${choice}`.split(" "))).toBeUndefined();
      }
    }
  },
);

test("every released npm script exists", () => {
  const { scripts } = JSON.parse(readFileSync("package.json", "utf8"));
  const names = released.flatMap(({ command }) => /^npm run (.+)/.exec(command)?.[1] ?? []);
  expect(names).toContain("build");
  expect(Object.keys(scripts)).toEqual(expect.arrayContaining(names));
});

describe.each<ProgramName>(["yichus", "evenly", "receipts"])("the packed %s", (program) => {
  const { run } = installedPackages(program);

  test.each(["--help", "--version", "--manual"])("prints %s", (flag) => {
    const expectedResult = { status: 0, stdout: expect.stringMatching(/\S/) };
    expect(run(program, [flag])).toMatchObject(expectedResult);
  });

  test("has its own help text for every released command", () => {
    // An unknown command with --help prints the help of its parent, and exits with 0.
    const helpResults = commands
      .map(({ command }) => command.split(" "))
      .filter(([name]) => name === program)
      .map((words) => ({ words, help: getHelp(words) }));
    const failed = helpResults.filter(
      ({ help }, index) =>
        help === undefined || helpResults.findIndex((result) => result.help === help) < index,
    );
    expect(helpResults.length).toBeGreaterThan(1);
    expect(failed.map(({ words: args }) => args.join(" "))).toEqual([]);
  });
});
