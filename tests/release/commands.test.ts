import { describe, expect, test } from "vitest";
import { readArguments } from "../command-line/read-arguments.ts";
import { runOverFiles } from "../command-line/run-over-files.ts";
import type { Command } from "../command-line/table.ts";
import { flagName } from "../command-line/words.ts";
import { evenly } from "../ledger/command-line.ts";
import { inPage } from "../ledger/in-page.ts";
import { shellCommands } from "../ledger/shell-commands.ts";
import { yichusInShell as yichus } from "../solver/shell-commands.ts";

/** What the first release took, each command with all of its flags. A line is never taken out. */
const released = [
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
];

test.each(released)("yichus %s", (line) => {
  expect(readArguments(yichus, line.split(" "))).toMatchObject({ asks: "run" });
});

const [kept, output] = ["--database d --data f", "--format json --result r"];

/** The same of the other program. What it refuses together, such as two places, it refuses when it runs. */
const releasedOfEvenly = [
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
];

test.each(releasedOfEvenly)("evenly %s", (line) => {
  const inShell = { ...evenly, commands: [...evenly.commands, ...shellCommands] };
  expect(readArguments(inShell, line.split(" "))).toMatchObject({ asks: "run" });
});

describe("no output of a command may be one of its inputs or another output", () => {
  const rows = [yichus, evenly].flatMap((program) =>
    program.commands.flatMap((command) =>
      clashes(command).map((words) => [program.name, words.join(" "), words] as const),
    ),
  );

  test("there are commands with several of both", () => {
    expect(rows.length).toBeGreaterThan(30);
  });

  test.each(rows)("%s %s", async (name, _, args) => {
    const files = ["in/a.bosatsu", "x"].map((file) => ({ name: file, text: "" }));
    const request = { args, files };
    const {
      exitCode,
      stderr,
      files: written,
    } = name === "yichus"
      ? await runOverFiles(yichus, request, {})
      : await runOverFiles(
          evenly,
          request,
          inPage(async () => undefined),
        );
    expect({ exitCode, written }).toEqual({ exitCode: 2, written: [] });
    expect(stderr).toContain("cannot be written: it is an input or another output");
  });
});

/** Command lines that name one file twice, once for each pair of an output and another file. */
function clashes<More extends object>({
  name,
  operands,
  flags,
}: Command<More>): readonly (readonly string[])[] {
  const files = Object.entries(flags).filter(([, { reads, writes }]) => reads || writes);
  const base = Object.entries(flags).flatMap(([key, { isRequired, choices = ["file"] }]) =>
    isRequired ? [`${flagName(key)}=${choices[0]}`] : [],
  );
  const described = Object.values(operands);
  const sources = described.map(({ ending }) => (ending === undefined ? "in/a.bosatsu" : "in"));
  const isReading = described.some(({ reads }) => reads);
  return files
    .filter(([, { writes }]) => writes)
    .flatMap(([output]) => [
      ...(isReading ? [[name, ...sources, ...base, `${flagName(output)}=./in/a.bosatsu`]] : []),
      ...files
        .filter(([other]) => other !== output)
        .map(([other]) => [
          name,
          ...sources,
          ...base,
          `${flagName(output)}=x`,
          `${flagName(other)}=./x`,
        ]),
    ]);
}
