import { readFileSync } from "node:fs";
import { describe, expect, test } from "vitest";
import { fixtureLines } from "./fixture-files.ts";
import { installedPackages } from "./installed-packages.ts";
import { type ProgramName, usageError } from "./support.ts";

// Complete command lines that a release accepted. Never remove a line. They are only parsed, so they may combine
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
  // Since ebc0129.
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
  // Since e06da01.
  "admit rules.json --batch b.csv --state s.csv --accept-state --key-column k --balance-column b --ignore-column i",
  "admit rules.json --batch b.csv --database d --table t --ids-table i --dry-run --scale 2 --amount-field a --decimal-mark ,",
  "watch rules.json --batch b.csv --state s.csv --key-column k --balance-column b --ignore-column i --scale 2 --amount-field a --decimal-mark .",
  "race a.sql --report r.html --strict --first --logs audit",
  "race --setup s --serve s --call a=/buy --header h:v --rule r --restart --no-sandbox",
  "lsp --stdio --clientProcessId 1",
];

const [kept, output] = ["--database d --data f", "--format json --result r"];
const entry = `--group Flat --yes ${kept}`;

const evenlyLines = [
  "migrate --database d --data f --schema s",
  `apply e.json ${kept} ${output} --book b`,
  `attempt s.json ${output} --book b`,
  `verify-ledger ${kept} --events e --tamper a --tamper b ${output} --book b --anchor h`,
  `heads ${kept} --events e ${output}`,
  `execute-schedules --scenario s --model m --database d ${output}`,
  `rebuild-balances ${kept} --events e --tamper a ${output} --book b`,
  "rebuild-balances 01990000-0000-7000-8000-000000000090 --data=f --format=text",
  `balances ${kept} --events e --as-of 2026-10-03 --recorded-until 2026-10-03T09:12:00.000Z ${output}`,
  `paid ${kept} --events e --as-of 2026-10-03 ${output}`,
  `settle-up ${kept} --events e ${output}`,
  `feed ${kept} --events e --language ja ${output}`,
  ...["csv", "jsonl", "hledger", "beancount"].map((to) => `export ${kept} --events e --to ${to}`),
  "export --events e --to csv --result r",
  "import table.csv --group Flat --result r",
  `relay ${kept} --follow --every 1 --batch 999999999 ${output}`,
  `relay rebase ${kept}`,
  "relay --data f rebase",
  `status ${kept} --alert-after 1 ${output}`,
  `parked list ${kept} ${output}`,
  ...["show", "retry"].map((name) => `parked ${name} EVENT ${kept} ${output}`),
  `parked drop EVENT --because why ${kept} ${output}`,
  // Since ebc0129.
  `group add Flat Ann Bea --yes ${kept}`,
  `group leave Ann --date 2026-10-03 ${entry}`,
  `group list ${kept}`,
  `group rename Jose José ${entry}`,
  `add Rent 1000 EUR --paid Ann --for Ann=2x,Bea --date 2026-10-03 ${entry}`,
  `add Refund -45 EUR --paid Ann ${entry}`,
  ...["pay", "forgive"].map((name) => `${name} Ann Bea 10 EUR --date 2026-10-03 ${entry}`),
  `edit Rent --title Flat --amount 9 --paid Ann --for Bea --date 2026-10-03 ${entry}`,
  `delete Rent ${entry}`,
  `undo ${entry}`,
  ...["balances", "paid", "feed"].map((name) => `${name} --group Flat`),
  `settle-up --in EUR --rate JPY=0.0061 --rate INR=0.011 --record --by Ann --date 2026-10-03 ${entry}`,
  `log --group Flat ${kept} --events e ${output}`,
  `why Ann --group Flat ${kept} --events e ${output}`,
  "export --group Flat --to table --names",
  `import table.csv --group Flat ${kept} --own --as A=Ann --drop-missing --payments Zahlung`,
  "import table.csv --group Flat --encoding windows-1250",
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
  // Since e06da01.
  "add cities/total --writes o --temporary t --dependency d --env A=1 --secret-env B --publish p --withhold w -- sh total.sh",
  "add cities/total --stderr --normalize n --tolerance 1e-6 --timeout 60 -- sh total.sh",
  "remove cities/total",
  "list",
  "status",
  "publish public --allow-unavailable",
  "pull-request --allow-unavailable",
];

const commandLines = [
  ...yichusLines.map((line) => `yichus ${line}`),
  ...evenlyLines.map((line) => `evenly ${line}`),
  ...receiptsLines.map((line) => `receipts ${line}`),
];

test.each(commandLines)("the released command line is accepted: %s", (line) => {
  expect(usageError(line.split(" "))).toBeUndefined();
});

/** Reads a list with one line for each command: `evenly export --to=csv,jsonl --result --help`. */
function readFlags(fixture: string) {
  return fixtureLines(fixture).map((line) => {
    const [command = "", ...flags] = line.split(/ (?=--)/);
    return { command, flags: flags.filter((flag) => flag !== "--help") };
  });
}

const listed = readFlags("flags.txt");
const listedLater = readFlags("e06da01/flags.txt");
const programCommands = [...listed, ...listedLater].filter(
  ({ command }) => !command.startsWith("npm "),
);
const commands = [...new Map(programCommands.map((entry) => [entry.command, entry])).values()];
const withFlags = programCommands.filter(
  ({ command, flags }) => command.includes(" ") && flags.length > 0,
);

test.each(withFlags)("$command accepts every released flag and choice", ({ command, flags }) => {
  const lines = commandLines.filter((line) => `${line} `.startsWith(`${command} `));
  const used = lines.flatMap((line) => line.split(/[ =]/));
  for (const flag of flags) {
    const [name = "", choices] = flag.split("=");
    if (choices === undefined) expect(used).toContain(name);
    for (const choice of choices?.split(",") ?? []) {
      expect(usageError(`${lines[0]} ${name} ${choice}`.split(" "))).toBeUndefined();
    }
  }
});

test("every released npm script exists", () => {
  const { scripts } = JSON.parse(readFileSync("package.json", "utf8"));
  const released = listed.flatMap(({ command }) => /^npm run (.+)/.exec(command)?.[1] ?? []);
  expect(released).toHaveLength(20);
  expect(Object.keys(scripts)).toEqual(expect.arrayContaining(released));
});

test("every npm script of release e06da01 exists", () => {
  const { scripts } = JSON.parse(readFileSync("package.json", "utf8"));
  const released = listedLater.flatMap(({ command }) => /^npm run (.+)/.exec(command)?.[1] ?? []);
  expect(released).toHaveLength(20);
  expect(Object.keys(scripts)).toEqual(expect.arrayContaining(released));
});

describe.each<ProgramName>(["yichus", "evenly", "receipts"])("the packed %s", (program) => {
  const { run } = installedPackages(program);

  test.each(["--help", "--version", "--manual"])("prints %s", (flag) => {
    const printed = { status: 0, stdout: expect.stringMatching(/\S/) };
    expect(run(program, [flag])).toMatchObject(printed);
  });

  test("has a help text of its own for every released command", () => {
    // An unknown command with --help prints the help of its parent, and exits with 0.
    const helps = commands
      .map(({ command }) => command.split(" "))
      .filter(([name]) => name === program)
      .map(([, ...words]) => ({ words, ...run(program, [...words, "--help"]) }));
    const failed = helps.filter(
      ({ status, stdout }, at) =>
        status !== 0 || helps.findIndex((it) => it.stdout === stdout) < at,
    );
    expect(helps.length).toBeGreaterThan(1);
    expect(failed.map(({ words }) => words.join(" "))).toEqual([]);
  });
});
