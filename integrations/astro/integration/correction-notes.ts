import { existsSync, readdirSync, readFileSync, writeFileSync } from "node:fs";
import path from "node:path";
import type { Run } from "@receipts/formats/engine/manifest.ts";
import { loadCorrections } from "receipts/corrections/history.ts";
import { insertNote } from "receipts/corrections/note.ts";
import { findPageCorrections } from "receipts/corrections/page-corrections.ts";
import { builtInMessages } from "receipts/presentation/language/messages.ts";
import type { Settings } from "./settings.ts";

type SiteSettings = Pick<Settings, "root" | "path" | "languages" | "messagesByLanguage">;

/** A site that only uses the components may have no manifest, or another tool's file of that name. */
export function hasManifest(root: string): boolean {
  const file = path.join(root, "deploy-manifest.json");
  return existsSync(file) && readFileSync(file).includes('"receipts.manifest');
}

/** Adds a note to each built page that shows a corrected result. Throws if a file of corrections is damaged. */
export function addCorrectionNotes(
  directory: string,
  { root, path: top, languages, messagesByLanguage }: SiteSettings,
  runs: readonly Run[],
): void {
  const corrections = loadCorrections(runs, root);
  if (corrections.length === 0) return;
  for (const entry of readdirSync(directory, { recursive: true, withFileTypes: true })) {
    if (!entry.isFile() || !entry.name.endsWith(".html")) continue;
    const file = path.join(entry.parentPath, entry.name);
    const name = path.relative(directory, file);
    const { code: language, prefix } =
      languages.find((each) => each.prefix !== "" && name.startsWith(each.prefix)) ?? languages[0];
    // `ja/posts/rides/index.html` gives `posts/rides`.
    const pagePath = name
      .slice(name.startsWith(prefix) ? prefix.length : 0)
      .replace(/(?:(?:^|\/)index)?\.html$/, "");
    const runId = runs.find(({ id }) => pagePath === path.posix.join(top, "runs", id))?.id;
    const html = readFileSync(file, "utf8");
    const shown = findPageCorrections({ html, language, path: pagePath, runId }, corrections, runs);
    const messages = messagesByLanguage[language] ?? builtInMessages.en;
    if (shown.length > 0) writeFileSync(file, insertNote(html, shown, language, messages));
  }
}
