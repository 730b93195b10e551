import type { World } from "@receipts/command-line/world.ts";
import { driftSentence } from "@receipts/formats/solver/admission-sentences.ts";
import { type Hunted, hunt } from "../admission/hunt/hunt.ts";
import { searchBoundDefault } from "../limits.ts";
import { reportFaults } from "./refusal.ts";
import { readSources } from "./sources.ts";
import { withCompiled } from "./with-compiled.ts";

type Options = {
  readonly paths: readonly string[];
  readonly runs: number;
  readonly seed: number;
  readonly batch: string | undefined;
};

/** Searches for a batch on which handlers drift from the specification, and returns the exit status. */
export function huntDrift({ paths, runs, seed, batch }: Options, world: World): number {
  const reading = readSources(world.files, paths);
  if (!reading.ok) return reportFaults(world, reading.faults);
  return withCompiled(reading, world, (compiled) => {
    const hunted = hunt(compiled, { runs, seed, searchBound: searchBoundDefault });
    for (const line of linesOf(hunted, seed)) world.out(`${line}\n`);
    if (hunted.found === undefined) return 0;
    world.write([{ path: batch, text: hunted.found.batch }]);
    if (batch === undefined) world.out(hunted.found.batch);
    return 1;
  });
}

function linesOf({ tried, ran, skipped, found }: Hunted, seed: number): readonly string[] {
  const left = skipped.length === 0 ? [] : [`Skipped: ${skipped.join(", ")}.`];
  const counted = `${tried} batches tried with seed ${seed}, ${ran} of which ran a handler`;
  if (found === undefined)
    return [...left, `No drift found in ${counted}. This does not prove there is none.`];
  return [...left, `${counted}.`, driftSentence(found.drift)];
}
