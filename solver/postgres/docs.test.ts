import { spawnSync } from "node:child_process";
import { mkdirSync, mkdtempSync, readFileSync, rmSync, symlinkSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { delimiter, dirname, join, resolve } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { openTestDatabase, startTestServer } from "./database.testing.ts";

const { server } = await startTestServer();

function readCodeBlock(page: string, language: string): string {
  const text = readFileSync(`docs/admit/${page}.md`, "utf8");
  return new RegExp(`\`\`\`${language}.*\n([^]*?)\`\`\``).exec(text)?.[1] ?? "";
}

test("the five-line PostgreSQL quick start in the docs commits a batch, and the docs' service example then runs on the same database", async () => {
  const cwd = mkdtempSync(join(tmpdir(), "yichus-postgres-"));
  onTestFinished(() => rmSync(cwd, { recursive: true, force: true }));
  writeFileSync(join(cwd, "package.json"), "{}\n");
  mkdirSync(join(cwd, "node_modules/.bin"), { recursive: true });
  symlinkSync(resolve("solver"), join(cwd, "node_modules/yichus"));
  symlinkSync(resolve("solver/yichus.mjs"), join(cwd, "node_modules/.bin/yichus"));
  const db = openTestDatabase(server.url());
  await db.sql(readCodeBlock("postgresql", "sql"));
  const PATH = [dirname(process.execPath), process.env["PATH"]].join(delimiter);
  const env = { ...process.env, PATH, DATABASE_URL: db.url };
  const script = readCodeBlock("postgresql", "sh");
  expect(script.trimEnd().split("\n")).toHaveLength(5);
  const run = spawnSync("sh", ["-ec", `exec 2>&1\n${script}`], { cwd, env, encoding: "utf8" });
  expect(run).toMatchObject({ status: 0, stdout: readCodeBlock("postgresql", "text") });
  writeFileSync(join(cwd, "service.mts"), readCodeBlock("services", "ts"));
  const service = spawnSync(process.execPath, ["service.mts"], { cwd, env, encoding: "utf8" });
  expect(service).toMatchObject({ status: 0, stdout: "admitted\n", stderr: "" });
  expect(await db.readBalances()).toEqual({ ann: "50", bo: "190", cy: "60" });
});
