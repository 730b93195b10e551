import { execFile } from "node:child_process";
import path from "node:path";
import { decodeRace, type Race } from "@receipts/formats/solver/race.ts";
import { describe, test } from "vitest";
import { useServer } from "../../race/database/use-server.ts";
import { raceApplication } from "../../race/front-ends/applications/race-application.ts";
import { parseSettingsFlags } from "../../race/front-ends/applications/settings.ts";
import { inRoot } from "../../scripts/common/paths.ts";
import type { TestProgram } from "../../scripts/install/test-programs.ts";
import { canSandbox } from "../support/can-sandbox.ts";
import { includesNightly } from "../support/nightly.ts";

/** A program in `applications/` that sells a ticket: it reads the stock, decrements it and inserts an order. */
type Application = {
  readonly client: string;
  readonly directory: string;
  readonly requiredProgram?: TestProgram;
  /** The shell command that prepares the database. The default loads `schema.sql`. */
  readonly setupCommand?: string;
  /** The shell command that starts the application's HTTP server, if it has one. */
  readonly serveCommand?: string;
  /** Returns the call that buys a ticket. The default is `POST /buy` with both values in the query string. */
  readonly formatCall?: (buyer: string, lock: boolean) => string;
};

/** Returns the command that serves a module's function `buy`. */
export function getServeCommand(file: string): string {
  return `'${process.execPath}' ../serve.mjs ${file}`;
}

/** Defines the tests that race two buyers of the last ticket in each application. */
export function testLastTicket(applications: readonly Application[]): void {
  for (const application of applications) {
    const isMissing = application.requiredProgram?.isInstalled() === false;
    describe.skipIf(isMissing).concurrent(`the last ticket with ${application.client}`, () => {
      test("without a row lock, 22 of 24 interleavings fail", async ({ expect }) => {
        const { status, stdout, stderr } = await raceWithCli(application);
        expect(status, `${stderr}${stdout}`).toBe(1);
        const reduced = extractCounts(decodeRace(stdout));
        expect(reduced).toMatchObject([{ broken: "22", orders: "24", undecided: null }]);
        if (!includesNightly) return;
        const exhaustive = await raceInProcess(application, false, true);
        expect(exhaustive.runs).toBeGreaterThanOrEqual(24);
        expect(exhaustive.counts).toEqual(reduced);
      });

      if (!includesNightly) return;
      test("with a row lock, none of the 8 interleavings fails, with and without partial-order reduction", async ({
        expect,
      }) => {
        const { counts } = await raceInProcess(application, true, false);
        expect(counts).toMatchObject([{ broken: "0", orders: "8", undecided: null }]);
        expect((await raceInProcess(application, true, true)).counts).toEqual(counts);
      });
    });
  }
}

function raceWithCli(application: Application) {
  const flags = Object.entries(createFlags(application, false)).flatMap(([name, values = []]) =>
    [values].flat().flatMap((value) => [`--${name}`, value]),
  );
  const args = [inRoot("solver/yichus.mjs"), "race", ...flags, "--format", "json"];
  if (!canSandbox()) args.push("--no-sandbox");
  const options = { cwd: getApplicationDirectory(application) };
  return new Promise<{ status: number | null; stdout: string; stderr: string }>((resolve) => {
    const child = execFile(process.execPath, args, options, (_, stdout, stderr) =>
      resolve({ status: child.exitCode, stdout, stderr }),
    );
  });
}

/**
 * Runs the race in this process. `isExhaustive` turns partial-order reduction off. Each race has its own server,
 * because races on one server cannot run concurrently.
 */
async function raceInProcess(application: Application, lock: boolean, isExhaustive: boolean) {
  let runs = 0;
  const race = await useServer((socketDirectory) =>
    raceApplication(socketDirectory, parseSettingsFlags(createFlags(application, lock)), {
      source: { path: application.directory, sha256: "0".repeat(64) },
      directory: getApplicationDirectory(application),
      levels: ["read committed"],
      runsMax: 100,
      isExhaustive,
      onRun: (_, count) => {
        runs = count;
      },
    }),
  );
  return { counts: extractCounts(race), runs };
}

function createFlags({ setupCommand, serveCommand, formatCall }: Application, lock: boolean) {
  return {
    setup: setupCommand ?? "psql -X -v ON_ERROR_STOP=1 -f ../schema.sql",
    serve: serveCommand,
    call: ["ana", "ben"].map(
      (buyer) =>
        `${buyer}: ${formatCall?.(buyer, lock) ?? `POST /buy?buyer=${buyer}&lock=${lock}`}`,
    ),
    header: [],
    rule: ["select count(*) <= 1 from orders"],
  };
}

function getApplicationDirectory({ directory }: Application): string {
  return path.join(import.meta.dirname, "applications", directory);
}

/**
 * Returns the results for each isolation level, without the node indexes, which depend on the search. `orders` is the
 * number of interleavings, and `broken` is the number that fail.
 */
function extractCounts({ levels }: Race) {
  return levels.map(({ orders, broken, undecided, outcomes, notes }) => ({
    orders,
    broken,
    undecided,
    outcomes,
    notes,
  }));
}
