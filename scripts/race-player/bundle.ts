import { build } from "esbuild";
import { inRoot, root } from "../common/paths.ts";

/**
 * The path of the bundled widget that steps through a race report. The bundle is committed, because the solver imports
 * nothing from the site and runs without a build step.
 */
export const playerFile = inRoot("race", "result", "page", "player.generated.json");

/**
 * Returns the contents of `playerFile`: the script and the styles of a race report. Each is stored as an array of
 * lines, so that it diffs and merges well.
 */
export async function bundlePlayer(): Promise<string> {
  const [script, style] = await Promise.all(
    ["site/islands/race/report-player.ts", "site/styles/race-report.css"].map(bundleToLines),
  );
  return `${JSON.stringify({ script, style }, null, 1)}\n`;
}

async function bundleToLines(entry: string): Promise<readonly string[]> {
  const { outputFiles } = await build({
    absWorkingDir: root,
    entryPoints: [entry],
    write: false,
    bundle: true,
    format: "iife",
    target: "es2023",
  });
  const lines = outputFiles.flatMap(({ text }) => text.split("\n"));
  // Comments are dropped because they name each source file by its real path, which depends on how the workspaces are
  // linked.
  return lines.map((line) => line.trim()).filter((line) => !/^(?:\/\/.*|\/\*.*\*\/|)$/.test(line));
}
