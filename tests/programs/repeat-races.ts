import { readdirSync, readFileSync } from "node:fs";
import path from "node:path";
import { command } from "@receipts/command-line/command-table.ts";
import { printError, printLine } from "@receipts/command-line/terminal.ts";
import { startServer } from "../../race/database/start-server.ts";
import { parseRaceFile } from "../../race/front-ends/files/parse-file.ts";
import { raceFile } from "../../race/front-ends/files/race-transactions.ts";
import { encodeResult } from "../../race/result/stored-result.ts";
import { inRoot } from "../../scripts/common/paths.ts";
import { runAsScript } from "../../scripts/common/run-command.ts";

await runAsScript(
  command({
    name: "races",
    description:
      "Runs the races in content/demos/race/ repeatedly and checks that the results are identical, byte for byte. The check is most useful on a busy machine.",
    notes: `Exit codes: 0 each race has one result; 1 a race has several; 2 unknown race or
invalid --runs.`,
    operands: {
      names: {
        valueName: "name",
        description: "a race, such as last-ticket (default: all)",
        isOptional: true,
        isVariadic: true,
      },
    },
    flags: {
      runs: { valueName: "n", description: "number of runs per race", default: "100" },
      all: { description: "use all three isolation levels instead of only READ COMMITTED" },
    },
    run: ({ names, runs, all }) => repeatRaces(names, Number(runs), all),
  }),
);

async function repeatRaces(
  requested: readonly string[],
  runs: number,
  allLevels: boolean,
): Promise<0 | 1 | 2> {
  const directory = inRoot("content/demos/race");
  const names = readdirSync(directory, { recursive: true, encoding: "utf8" })
    .filter((name) => name.endsWith(".sql"))
    .filter((name) => requested.length === 0 || requested.includes(path.basename(name, ".sql")))
    .sort();
  const unknown = requested.find(
    (each) => !names.some((name) => path.basename(name, ".sql") === each),
  );
  if (unknown !== undefined) {
    printError(`races: content/demos/race/ has no ${unknown}.sql. Name a race in that directory.`);
    return 2;
  }
  if (!Number.isSafeInteger(runs) || runs < 1) {
    printError("races: --runs must be a positive integer.");
    return 2;
  }
  const extraLevels = (["repeatable read", "serializable"] as const).slice(0, allLevels ? 2 : 0);
  const server = await startServer();
  let status: 0 | 1 = 0;
  try {
    for (const name of names) {
      const parsed = parseRaceFile(readFileSync(path.join(directory, name), "utf8"));
      if (!parsed.ok) throw new Error(`${name} cannot be read`);
      const results = new Set<string>();
      for (let run = 0; run < runs; run += 1) {
        const source = { path: name, sha256: "0".repeat(64) };
        const levels = ["read committed", ...extraLevels] as const;
        const race = await raceFile(server.directory, parsed.value.file, {
          source,
          levels,
          runsMax: 2000,
        });
        results.add(encodeResult(race));
      }
      const summary = `${name}: ${runs} runs, distinct results: ${results.size}`;
      if (results.size === 1) printLine(summary);
      else printError(summary);
      if (results.size !== 1) status = 1;
    }
  } finally {
    await server.stop();
  }
  return status;
}
