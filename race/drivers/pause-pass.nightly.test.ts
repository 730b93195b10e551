import { afterAll, describe, expect, test } from "vitest";
import { startServer } from "../database/start-server.ts";
import { raceApplication } from "../front-ends/applications/race-application.ts";
import { parseSettingsFlags } from "../front-ends/applications/settings.ts";
import { adaptToRecording } from "../front-ends/scan/race-requests.ts";
import { renderRaceText } from "../result/text/text.ts";
import { isPassingRace } from "../result/verdict.ts";
import type { RaceBackend } from "./backend.ts";
import {
  createFile,
  failure,
  fix,
  oppositeUpserts,
  retryingFunction,
  schema,
  settings,
  upsert,
} from "./pause-pass.testing.ts";
import { createCommandRunner } from "./replay/command.testing.ts";

const server = await startServer();
afterAll(() => server.stop());
const runCommand = await createCommandRunner();

test("opposite upserts are not fixed by a stronger level, so --suggest advises sorting", async () => {
  const { out } = await runCommand(createFile(oppositeUpserts), { suggest: true });
  expect(out).toMatch(/repeatable read +still fails\n +serializable +still fails\n/);
  expect(out).toContain(`Unverified: ${fix}`);
});

describe("commands", () => {
  function raceCommands(
    statements: readonly string[],
    adaptBackend = (backend: RaceBackend) => backend,
  ) {
    const psql = (text: string) => `psql -X -c "${text.replaceAll("$", "\\$")}"`;
    const call = statements.map((text, index) => `${["ana", "ben"][index]}: $ ${psql(text)}`);
    const flags = parseSettingsFlags({
      setup: psql(schema + retryingFunction),
      call,
      header: [],
      rule: [],
    });
    const options = { ...settings, directory: ".", watchMs: 20, adaptBackend };
    return raceApplication(server.directory, { ...flags, restart: false }, options);
  }
  const statements = [upsert(1, 2), upsert(2, 1)];

  test("with opposite batches fail", async () => {
    expect(renderRaceText(await raceCommands(statements), 100)).toContain(failure);
  });

  test("with opposite batches pass a scan, which skips the pause pass", async () => {
    const race = await raceCommands(statements, (backend) => adaptToRecording(backend, []));
    expect(isPassingRace(race)).toBe(true);
  });

  test("whose functions retry forever pass with a note", async () => {
    const race = await raceCommands(["select pay_again(1, 2)", "select pay_again(2, 1)"]);
    expect(isPassingRace(race, true)).toBe(true);
    expect(race.levels[0]?.notes?.join()).toContain("they keep waking each other");
  });
});

test("the diagnosis of a deadlock that a third call's commit causes lists only the statements that wait", async () => {
  const program = [...oppositeUpserts, ["update totals set n = n + 1 where item = 2"]];
  const { out } = await runCommand(createFile(program, "insert into totals values (1), (2), (3);"));
  expect(out).toMatch(/\nDeadlock on totals\n.*waits for a lock/s);
  expect(out).not.toMatch(/step \d+ +commit/);
});
