import { spawnSync } from "node:child_process";
import { stripVTControlCharacters } from "node:util";
import { expect, test } from "vitest";
import { inRoot } from "../common/paths.ts";
import { listInstallations, startServer } from "../servers/postgres.ts";

test("a quick test that starts PostgreSQL fails with the rule", async () => {
  const [installation = expect.fail("No installation was found.")] = await listInstallations();
  await expect(startServer(installation)).rejects.toThrow("A quick test needs only Node and git.");
});

test("a quick file passes without other programs, and its plain log names it and ends with the totals", () => {
  const file = "ledger/money/split.test.ts";
  const { status, stdout, stderr } = spawnSync(
    process.execPath,
    [inRoot("scripts", "test.ts"), file],
    { encoding: "utf8", env: { PATH: "/nowhere", POSTGRES_BINDIR: "/nowhere" } },
  );
  expect(status, stdout + stderr).toBe(0);
  expect(stdout).toBe(stripVTControlCharacters(stdout));
  expect(stdout).toContain(file);
  expect(stdout).toMatch(/\n[1-9]\d* passed, 0 failed\n$/);
});
