import { readdirSync, readFileSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { fileURLToPath } from "node:url";

/**
 * Embeds the ledger's migrations in a module, because the ledger also runs in a browser, which has no file system. Run
 * this script after adding a migration.
 */

const directory = join(dirname(fileURLToPath(import.meta.url)), "../../ledger/migrations");

export const migrationSourcesPath = join(directory, "sources.ts");

/** Returns the text of `sources.ts` for the migrations, sorted by name. */
export function renderMigrationSources(): string {
  const names = readdirSync(directory)
    .filter((name) => name.endsWith(".sql"))
    .sort();
  const entries = names.map((name) => {
    const text = readFileSync(join(directory, name), "utf8");
    return `  {\n    name: "${name}",\n    text: ${toTemplateLiteral(text)},\n  },\n`;
  });
  return [
    `import type { Migration } from "../store/migrate.ts";\n\n`,
    "/** Written by scripts/generate/migrations.ts from the files in this folder: change those instead. */\n",
    `export const migrationSources: readonly Migration[] = [\n${entries.join("")}];\n`,
  ].join("");
}

/** Quotes a text as a template literal, which keeps its lines readable in a diff. */
function toTemplateLiteral(text: string): string {
  return `\`${text.replaceAll(/[\\`]|\$\{/g, (special) => `\\${special}`)}\``;
}

if (process.argv[1] === fileURLToPath(import.meta.url)) {
  writeFileSync(migrationSourcesPath, renderMigrationSources());
}
