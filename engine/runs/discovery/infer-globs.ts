import path from "node:path";
import type { Run } from "@receipts/formats/engine/manifest.ts";
import { isLibraryListName } from "@receipts/formats/engine/package-files.ts";
import { isGlob } from "../../paths/globs.ts";
import type { ProjectView } from "../inputs/project-view.ts";
import type { Observation } from "./observe.ts";
import { withoutGitAccesses } from "./unread-inputs.ts";

const codeName = /\.(?:[cm]?[jt]s|[ch](?:pp)?|cc|class|go|java|jl|lua|mk|o|php|pl|r|rb|rs|sh)$/i;

/**
 * Returns a glob for each file extension of a data directory whose files the command all read. A data directory is
 * one that was listed before any of its files was opened: Python also lists the directory of a script, and make the
 * working directory. No rerun finds the new data of a recorded run, so it also gets globs for the data beside its code.
 */
export function inferGlobs(run: Run, observation: Observation, view: ProjectView): string[] {
  const { accesses, used } = withoutGitAccesses(observation);
  const openedAt = (name: string) => used?.get(name)?.openedAt;
  const inputs = new Set(run.materials.map(({ name }) => name));
  return [...(used ?? [])].flatMap(([directory, { uses, openedAt: listedAt = 0 }]) => {
    if (!uses.has("list") || isGlob(directory)) return [];
    const files = view.listEntries(directory).filter((name) => inputs.has(name));
    // Access times are too coarse to show the order.
    const cameFirst = (name: string) =>
      accesses ? (openedAt(name) ?? listedAt) < listedAt : name.endsWith(".py");
    const isDataDirectory = ![".", run.directory].includes(directory) && !files.some(cameFirst);
    if (!isDataDirectory && !run.recorded) return [];
    const data = isDataDirectory ? files : files.filter((it) => !cameFirst(it) && mayBeData(it));
    return [...new Set(data.map((name) => path.extname(name)))]
      .filter((extension) => /^\.\w+$/.test(extension) && extension !== ".py")
      .map((extension) => path.posix.join(directory, `*${extension}`))
      .filter((glob) => view.findMatches(glob).every((name) => openedAt(name) !== undefined));
  });
}

/** make opens `bench.js` after it has listed the directory, but a new `eslint.config.js` there is no more data. */
function mayBeData(name: string): boolean {
  return !codeName.test(name) && !isLibraryListName(name) && !path.basename(name).startsWith(".");
}
