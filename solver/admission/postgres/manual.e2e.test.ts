import { spawnSync } from "node:child_process";
import { readFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { expect, test } from "vitest";
import { listInstallations } from "../../../scripts/servers/postgres.ts";
import { type CodeBlock, parseCodeBlocks } from "../../../tests/packages/code-blocks.ts";
import { useTestServer } from "./database.testing.ts";

// Runs the examples of the command's reference pages. Each section starts from the quick start's table, rules and batch.
// On a page that continues the quick start, its commands run first.

const { createDatabase } = await useTestServer();
type Database = Awaited<ReturnType<typeof createDatabase>>;
const [installation] = await listInstallations();
const psql = join(dirname(installation?.postgres ?? ""), "psql");

const readPage = (page: string) => readFileSync(`docs/admit/${page}.md`, "utf8");
const quickStart = parseCodeBlocks(readPage("quick-start"));

/** The flags that a section's text gives. */
const flagsByHeading: Readonly<Record<string, Record<string, string | true>>> = {
  "Shared limits": { table: "tiers", "key-column": "id", "balance-column": "sold" },
  "Conditions on the input": { table: "events", "key-column": "id", "balance-column": "taken" },
};

test.for([
  ["rules", "on a fresh table"],
  ["postgresql", "after the quick start"],
] as const)("the examples of %s.md print the output that they show, %s", async ([page, start]) => {
  const sections = readPage(page)
    .split(/^#+ /m)
    .filter((section) => section.includes("```text"));
  expect(sections).not.toEqual([]);
  for (const section of sections) {
    const [heading = ""] = section.split("\n");
    const blocks = parseCodeBlocks(section);
    const db = await createDatabase(findLast(quickStart, "sql"));
    if (start === "after the quick start") await runQuickStart(db);
    const output = await runExample(db, blocks, flagsByHeading[heading]);
    expect.soft(output, heading).toContain(findLast(blocks, "text"));
  }
});

async function runQuickStart(db: Database): Promise<void> {
  const commands = quickStart.filter(({ text }) => text.includes("-- yichus admit"));
  expect(commands).not.toEqual([]);
  for (const _ of commands)
    expect((await db.admit(selectFiles(quickStart))).stdout).toContain("Committed");
}

/** Returns the result of the example's query if it has one, and otherwise the command's output. */
async function runExample(
  db: Database,
  blocks: readonly CodeBlock[],
  flags?: Record<string, string | true>,
) {
  const shown = blocks.slice(
    0,
    blocks.findIndex(({ language }) => language === "text"),
  );
  const statements = shown.filter(({ language }) => language === "sql").map(({ text }) => text);
  const query = statements.find((text) => text.startsWith("select"));
  for (const text of statements) if (text !== query) await db.sql(text);
  const { stdout, stderr } = await db.admit(selectFiles([...quickStart, ...shown]), flags);
  if (query === undefined) return (stderr + stdout).replaceAll(`"${db.role}"`, '"public"');
  const result = spawnSync(psql, [db.url, "--no-psqlrc", "--command", query], { encoding: "utf8" });
  return result.stdout.replaceAll(/ +$/gm, "");
}

function selectFiles(blocks: readonly CodeBlock[]) {
  return { "rules.json": findLast(blocks, "json"), "batch.csv": findLast(blocks, "csv") };
}

function findLast(blocks: readonly CodeBlock[], language: string): string {
  return blocks.findLast((block) => block.language === language)?.text ?? expect.fail(language);
}
