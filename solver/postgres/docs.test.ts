import { spawnSync } from "node:child_process";
import { mkdirSync, mkdtempSync, readFileSync, rmSync, symlinkSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { delimiter, dirname, join, resolve } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { nightly } from "../../tests/support/nightly.ts";
import { useTestServer } from "./database.testing.ts";

const { createDatabase } = await useTestServer();

function readCodeBlock(page: string, language: string): string {
  const text = readFileSync(`docs/admit/${page}.md`, "utf8");
  return new RegExp(`\`\`\`${language}.*\n([^]*?)\`\`\``).exec(text)?.[1] ?? "";
}

/** Creates a directory in which the package is installed. */
function createProject(): string {
  const cwd = mkdtempSync(join(tmpdir(), "yichus-postgres-"));
  onTestFinished(() => rmSync(cwd, { recursive: true, force: true }));
  writeFileSync(join(cwd, "package.json"), "{}\n");
  mkdirSync(join(cwd, "node_modules/.bin"), { recursive: true });
  symlinkSync(resolve("solver"), join(cwd, "node_modules/yichus"));
  symlinkSync(resolve("node_modules/pg"), join(cwd, "node_modules/pg"));
  symlinkSync(resolve("solver/yichus.mjs"), join(cwd, "node_modules/.bin/yichus"));
  return cwd;
}

test("the five-line PostgreSQL quick start in the docs commits a batch, and the docs' service example then runs on the same database", async () => {
  const cwd = createProject();
  const db = await createDatabase(readCodeBlock("postgresql", "sql"));
  const PATH = [dirname(process.execPath), process.env["PATH"]].join(delimiter);
  const env = { ...process.env, PATH, DATABASE_URL: db.url };
  const script = readCodeBlock("postgresql", "sh");
  expect(script.trimEnd().split("\n")).toHaveLength(5);
  const run = spawnSync("sh", ["-ec", `exec 2>&1\n${script}`], { cwd, env, encoding: "utf8" });
  const stdout = readCodeBlock("postgresql", "text").replaceAll('"public"', `"${db.role}"`);
  expect(run).toMatchObject({ status: 0, stdout });
  writeFileSync(join(cwd, "service.mts"), readCodeBlock("services", "ts"));
  const service = spawnSync(process.execPath, ["service.mts"], { cwd, env, encoding: "utf8" });
  expect(service).toMatchObject({ status: 0, stdout: "admitted\n", stderr: "" });
  expect(await db.readBalances()).toEqual({ ann: "50", bo: "190", cy: "60" });
});

test.for([
  "Wallet with a version column and history",
  "Holds: reserve, then capture, release or expire",
  ...nightly("Inventory with a cart", "Multi-currency ledger with a fee"),
])("the recipe %s prints the verdicts and leaves the rows that the docs show", async (title) => {
  const sections = readFileSync("docs/admit/recipes.md", "utf8").split("\n## ");
  const section = sections.find((each) => each.startsWith(title)) ?? "";
  const [schema, rules, script, output, query] = Array.from(
    section.matchAll(/```\w+(?: file=(.*)| output)?\n([\s\S]*?)```/g),
    ([, name = "", text = ""]) => ({ name, text }),
  );
  if (!(schema && rules && script && output && query)) throw new Error("a code block is missing");
  const cwd = createProject();
  const db = await createDatabase(schema.text);
  for (const { name, text } of [rules, script]) writeFileSync(join(cwd, name), text);
  const env = { ...process.env, DATABASE_URL: db.url };
  expect(spawnSync(process.execPath, [script.name], { cwd, env, encoding: "utf8" })).toMatchObject({
    status: 0,
    stdout: output.text,
    stderr: expect.stringMatching(/^yichus: Created the table .*\n$/),
  });
  const { fields, rows } = await (await db.connect()).query({ text: query.text, rowMode: "array" });
  const lines = [fields.map(({ name }) => name), ...rows].map((row) => `| ${row.join(" | ")} |`);
  expect(lines).toEqual(section.match(/^\| .*/gm));
});
