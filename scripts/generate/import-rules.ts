import { writeFileSync } from "node:fs";
import { importRules } from "../checks/import-rules.ts";
import { inRoot } from "../common/paths.ts";

/** The generated configuration that biome.json extends. */
export const generatedFile = "scripts/checks/import-rules.generated.json";

/** Returns the import rules as a Biome configuration, with one override per line. */
export function renderBiomeConfig(): string {
  const overrides = importRules.map(({ files, deny, message }) => {
    const rule = { level: "error", options: { patterns: [{ group: deny, message }] } };
    return JSON.stringify({
      includes: files,
      linter: { rules: { style: { noRestrictedImports: rule } } },
    });
  });
  return `{"overrides": [\n${overrides.join(",\n")}\n]}\n`;
}

if (process.argv[1] === import.meta.filename)
  writeFileSync(inRoot(generatedFile), renderBiomeConfig());
