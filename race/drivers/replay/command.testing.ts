import { fileURLToPath } from "node:url";
import { afterAll, onTestFinished } from "vitest";
import { runsMaxDefault } from "../../common/limits.ts";
import { type RaceServer, startServer } from "../../database/start-server.ts";
import type { RaceCommandOptions } from "../../front-ends/command-options.ts";
import { openRaceDatabase } from "../../front-ends/functions/race-database.ts";
import { runRaceCommand } from "../../race-task.ts";

type CommandRun = { readonly status: number; readonly out: string; readonly error: string };

export type CommandRunner = Awaited<ReturnType<typeof createCommandRunner>>;

/** Starts a server for the tests of a file, and returns a function that runs `yichus race` on it. */
export async function createCommandRunner() {
  const server = await startServer();
  afterAll(() => server.stop());
  return runCommand.bind(undefined, server);
}

/** Runs `yichus race` in this process, on a race file's text, a settings file's JSON or the flags of an application. */
async function runCommand(
  server: RaceServer,
  sql: string | undefined,
  options: Partial<RaceCommandOptions> = {},
  isTerminal = false,
): Promise<CommandRun> {
  const printed = { out: "", error: "" };
  const defaults = { call: [], header: [], rule: [], restart: false, noSandbox: false };
  const path = sql?.startsWith("{") ? "race.json" : "race.sql";
  const status = await runRaceCommand(
    sql === undefined ? undefined : path,
    { ...defaults, levels: undefined, runs: runsMaxDefault, format: "text", ...options },
    {
      read: () => ({ ok: true, value: Buffer.from(sql ?? "") }),
      write: () => undefined,
      out: (text) => {
        printed.out += text;
      },
      error: (text) => {
        printed.error += text;
      },
      progress: () => undefined,
      isTerminal,
      width: 100,
      withServer: (work) => work(server.directory),
      watchMs: 20,
    },
  );
  return { status, ...printed };
}

/** Works like `raceDatabase` for one test, but watches idle clients only briefly, since every candidate fix does so. */
export async function openBrieflyWatchedDatabase() {
  const server = await startServer();
  onTestFinished(() => server.stop());
  return openRaceDatabase(server.directory, 10);
}

/** Returns a race file in which both transactions run the same statements on a counter, which must end at 2. */
export function createCounterFile(statements: string): string {
  return `-- setup
create table counter (n int); insert into counter values (0);
-- transaction ana
${statements}
-- transaction ben
${statements}
-- rule: both increments count
select n = 2 from counter;`;
}

/** Returns the flags for two requests to a route of the sample shop. */
export function createShopFlags(route: string): Partial<RaceCommandOptions> {
  const shop = fileURLToPath(
    new URL("../../front-ends/applications/fixture/shop.mjs", import.meta.url),
  );
  return {
    serve: `echo booting; exec '${process.execPath}' '${shop}'`,
    call: ["ana", "ben"].map((name) => `${name}: POST /${route}`),
    rule: ["select count(*) <= 1 from orders"],
    noSandbox: true,
  };
}
