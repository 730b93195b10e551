import type { World } from "@receipts/command-line/world.ts";
import { format } from "../bosatsu/format/format.ts";
import { render } from "../bosatsu/report/render.ts";
import { counted } from "../bosatsu/report/suggest.ts";
import { plainSource } from "../bosatsu/tree/source.ts";
import { reportFaults } from "./refusal.ts";
import { readSources } from "./sources.ts";

type Options = { readonly paths: readonly string[]; readonly check: boolean };

/**
 * Formats sources, or with `check` lists those that need it, and returns the exit status. Writes nothing
 * if any file fails to parse.
 */
export function formatSources({ paths, check }: Options, world: World): 0 | 1 | 2 {
  const { files, out, write } = world;
  const reading = readSources(files, paths);
  if (!reading.ok) return reportFaults(world, reading.faults);
  const styled = reading.sources.map((source) => ({ source, result: format(source) }));
  const faults = styled.flatMap(({ source, result }) => {
    if (result.ok) return [];
    const { text } = plainSource(source);
    return result.problems.map((problem) => render(problem, text));
  });
  if (faults.length > 0) return reportFaults(world, faults);
  const changed = styled.flatMap(({ source: { path, text }, result }) =>
    result.ok && result.text !== text ? [{ path, text: result.text }] : [],
  );
  for (const { path } of changed) out(`${path}\n`);
  const all = counted(reading.sources.length, "file");
  if (check) {
    out(`${changed.length} of ${all} to be formatted\n`);
    return changed.length === 0 ? 0 : 1;
  }
  write(changed);
  out(`${changed.length} of ${all} formatted\n`);
  return 0;
}
