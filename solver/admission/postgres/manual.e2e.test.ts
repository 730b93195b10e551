import { spawnSync } from "node:child_process";
import { readFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { expect, test } from "vitest";
import { listInstallations } from "../../../scripts/servers/postgres.ts";
import { type CodeBlock, parseCodeBlocks } from "../../../tests/packages/code-blocks.ts";
import { useTestServer } from "./database.testing.ts";

// Runs the examples of the command's reference pages. Each section starts from the quick start's table, rules and batch.

const { createDatabase } = await useTestServer();
const [installation] = await listInstallations();
const psql = join(dirname(installation?.postgres ?? ""), "psql");

const readPage = (page: string) => readFileSync(`docs/admit/${page}.md`, "utf8");
const quickStart = parseCodeBlocks(readPage("quick-start"));

/** The flags that a section's text gives. */
const flagsByHeading: Readonly<Record<string, Record<string, string | true>>> = {
  "Your table": { "dry-run": true },
  "Shared limits": { table: "tiers", "key-column": "id", "balance-column": "sold" },
  "Conditions on the input": { table: "events", "key-column": "id", "balance-column": "taken" },
};

test.for(["rules", "performance", "postgresql"])(
  "the examples of %s.md print the output that they show",
  async (page) => {
    const sections = readPage(page)
      .split(/^#+ /m)
      .filter((section) => section.includes("```text"));
    expect(sections).not.toEqual([]);
    for (const section of sections) {
      const [heading = ""] = section.split("\n");
      const blocks = parseCodeBlocks(section);
      const output = await runExample(blocks, flagsByHeading[heading]);
      expect.soft(output, heading).toContain(findLast(blocks, "text"));
    }
  },
);

/** Returns the result of the example's query if it has one, and otherwise the command's output. */
async function runExample(blocks: readonly CodeBlock[], flags?: Record<string, string | true>) {
  const shown = blocks.slice(
    0,
    blocks.findIndex(({ language }) => language === "text"),
  );
  const all = [...quickStart, ...shown];
  const statements = all.filter(({ language }) => language === "sql").map(({ text }) => text);
  const query = statements.find((text) => text.startsWith("select"));
  const db = await createDatabase(statements.filter((text) => text !== query).join(""));
  const files = { "rules.json": findLast(all, "json"), "batch.csv": findLast(all, "csv") };
  const { stdout, stderr } = await db.admit(files, flags);
  if (query === undefined) return (stderr + stdout).replaceAll(`"${db.role}"`, '"public"');
  const result = spawnSync(psql, [db.url, "--no-psqlrc", "--command", query], { encoding: "utf8" });
  return result.stdout.replaceAll(/ +$/gm, "");
}

function findLast(blocks: readonly CodeBlock[], language: string): string {
  return blocks.findLast((block) => block.language === language)?.text ?? expect.fail(language);
}
