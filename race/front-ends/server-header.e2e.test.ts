import { expect, test } from "vitest";
import { createCommandRunner, createCounterFile } from "../drivers/replay/command.testing.ts";

const runCommand = await createCommandRunner();
const file = createCounterFile("select n from counter; update counter set n = /*n*/0 + 1;");

test("a terminal gets the server's major version once, above the report that a pipe gets", async () => {
  const major = "current_setting('server_version_num')::int / 10000";
  const statements = `select n from counter; update counter set n = /*n*/0 + 1, major = ${major};`;
  const showing = createCounterFile(statements).replace("(n int)", "(n int, major int)");
  const piped = await runCommand(showing, { suggest: true });
  const [, version] = /counter: n 1, major (\d+)/.exec(piped.out) ?? [];
  expect((await runCommand(showing, { suggest: true }, true)).out).toBe(
    `PostgreSQL ${version}\n${piped.out}`,
  );
});

test("a terminal gets the version before an error in the setup", async () => {
  expect(await runCommand(file.replace("create table", "create tabel"), {}, true)).toMatchObject({
    status: 2,
    out: expect.stringMatching(/^PostgreSQL \d\d\n$/),
    error: expect.stringContaining("syntax error"),
  });
});

test("JSON on a terminal has no header", async () => {
  expect((await runCommand(file, { format: "json" }, true)).out).toMatch(/^\{/);
});
