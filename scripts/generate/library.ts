import { readdirSync, readFileSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { fileURLToPath } from "node:url";

/**
 * Embeds the Bosatsu standard library in a module, because the compiler may not access the file system. Run this
 * script after changing a library package.
 */

const directory = join(dirname(fileURLToPath(import.meta.url)), "../../solver/bosatsu/library");

export const sourcesPath = join(directory, "sources.ts");

/** Returns the text of `sources.ts` for the library's packages, sorted by name. */
export function renderLibrarySources(): string {
  const names = readdirSync(directory)
    .filter((name) => name.endsWith(".bosatsu"))
    .sort();
  const entries = names.map((name) => {
    const text = readFileSync(join(directory, name), "utf8");
    return `  {\n    path: "library/${name}",\n    text: ${toTemplateLiteral(text)},\n  },\n`;
  });
  return [
    `import type { Source } from "../tree/source.ts";\n\n`,
    "/** Written by scripts/generate/library.ts from the packages in this folder: change those instead. */\n",
    `export const librarySources: readonly Source[] = [\n${entries.join("")}];\n`,
  ].join("");
}

/** Quotes a text as a template literal, which keeps its lines readable in a diff. */
function toTemplateLiteral(text: string): string {
  return `\`${text.replaceAll(/[\\`]|\$\{/g, (special) => `\\${special}`)}\``;
}

if (process.argv[1] === fileURLToPath(import.meta.url)) {
  writeFileSync(sourcesPath, renderLibrarySources());
}
