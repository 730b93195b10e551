import { fileURLToPath } from "node:url";
import type { Run } from "@receipts/formats/engine/manifest.ts";
import type { Launch, RunDirectories } from "./launch.ts";
import type { NodeProgram } from "./program.ts";

/**
 * As many runs go on at once as there are processors, so what an engine compiles or collects beside a
 * program takes the processor of another run; a short run ends before it has gained by that. Nor does it gain
 * by a WebAssembly that is compiled a second time, into quicker code.
 */
export const forShortRuns = ["--single-threaded", "--liftoff-only"];

const peakMemoryModule = fileURLToPath(new URL("./peak-memory.cjs", import.meta.url));
const shuffledListings = fileURLToPath(new URL("./shuffle-listings.mjs", import.meta.url));

/** Newer than Node 24 is the option that opens the network, and with it the wall around it. */
const networkOption = "--allow-net";

/**
 * Lets a run that requires a server reach it, on a Node that shuts the network out from the others. That
 * Node warns of its own option on standard error, which is a result.
 */
export function networkOptions(
  { requires }: Pick<Run, "requires">,
  known: Pick<ReadonlySet<string>, "has"> = process.allowedNodeEnvironmentFlags,
): readonly string[] {
  if (requires.length === 0 || !known.has(networkOption)) return [];
  return [networkOption, "--disable-warning=ExperimentalWarning"];
}

/** Returns what turns Node's permissions on; before Node 22.13 they have another name, and a warning. */
function permissionOptions(): readonly string[] {
  if (process.allowedNodeEnvironmentFlags.has("--permission")) return ["--permission"];
  return ["--experimental-permission", "--disable-warning=ExperimentalWarning"];
}

/** Returns how Node is started so that it reads and writes nothing but what the run is given. */
export function underPermissions(run: Run, program: NodeProgram, place: RunDirectories): Launch {
  const { folder, surroundings } = place;
  const preload = surroundings.isStrange ? [shuffledListings] : [];
  // Node 22.12 aborts when a path is allowed twice.
  const reads = [...new Set([folder, ...program.reads, peakMemoryModule, ...preload])];
  return {
    guard: "node",
    file: process.execPath,
    args: [
      ...forShortRuns,
      ...permissionOptions(),
      ...reads.map((readable) => `--allow-fs-read=${readable}`),
      `--allow-fs-write=${folder}`,
      ...networkOptions(run),
      `--require=${peakMemoryModule}`,
      ...preload.map((module) => `--import=${module}`),
      ...(program.module === undefined ? [] : [program.module]),
      ...run.command.slice(1),
    ],
    environment: {},
  };
}
