import type { CommandContext } from "@receipts/command-line/context.ts";
import { formatCount } from "@receipts/formats/text/plural.ts";
import { format } from "../bosatsu/format/format.ts";
import { renderProblem } from "../bosatsu/report/render.ts";
import { normalizeSource } from "../bosatsu/tree/source.ts";
import { readSources } from "./sources.ts";
import { reportErrors } from "./task-result.ts";

type FormatOptions = { readonly paths: readonly string[]; readonly check: boolean };

/**
 * Formats the source files and returns the exit status. With `check`, it only lists the files that need formatting.
 * Writes nothing if any file fails to parse.
 */
export function formatSources({ paths, check }: FormatOptions, context: CommandContext): 0 | 1 | 2 {
  const { files, out, write } = context;
  const loaded = readSources(files, paths);
  if (!loaded.ok) return reportErrors(context, loaded.error);
  const results = loaded.value.map((source) => ({ source, result: format(source) }));
  const errors = results.flatMap(({ source, result }) => {
    if (result.ok) return [];
    const { text } = normalizeSource(source);
    return result.error.map((problem) => renderProblem(problem, text));
  });
  if (errors.length > 0) return reportErrors(context, errors);
  const changed = results.flatMap(({ source: { path, text }, result }) =>
    result.ok && result.value !== text ? [{ path, text: result.value }] : [],
  );
  for (const { path } of changed) out(`${path}\n`);
  const fileCount = formatCount(loaded.value.length, "file");
  if (check) {
    out(`${changed.length} of ${fileCount} to be formatted\n`);
    return changed.length === 0 ? 0 : 1;
  }
  write(changed);
  out(`${changed.length} of ${fileCount} formatted\n`);
  return 0;
}
