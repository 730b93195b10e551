import type { Run } from "@receipts/formats/engine/manifest.ts";
import type { Language } from "@receipts/formats/site/languages.ts";
import {
  type CompletedInterleaving,
  isIndependentOfWaitTiming,
  listCompletedInterleavings,
} from "../views/race-explorer/completed-interleavings.ts";
import { failBuild } from "./fail-build.ts";
import { loadInterleaving } from "./interleaving.ts";
import { loadRace } from "./race.ts";

/** A race of an outbox relay, with PostgreSQL's result for every interleaving. */
type RelayVariant = {
  readonly run: Run;
  /** The run that prints these counts. The race prints higher ones if a statement can wait for a lock. */
  readonly modelRunId: string;
  /** The URL of the run's output. */
  readonly artifact: string;
  readonly interleavings: readonly CompletedInterleaving[];
  readonly failingCount: number;
};

/** One failure of an outbox, before and after its fix. Counts are comparable only within a comparison. */
type RelayComparison = {
  readonly failure: "lost" | "reordered";
  readonly variants: readonly RelayVariant[];
};

/** Returns the comparisons of the outbox article's opening figure. */
export function loadRelayComparisons(language: Language): readonly RelayComparison[] {
  return [
    {
      failure: "lost",
      variants: [
        loadVariant("race/relay-by-number", "interleaving/outbox-by-id", language),
        loadVariant("race/relay-by-xid", "interleaving/outbox-below-watermark", language),
      ],
    },
    {
      failure: "reordered",
      variants: [
        loadVariant("race/relay-below-watermark", "interleaving/overtaking", language),
        loadVariant("race/relay-lock-first", "interleaving/overtaking-mended", language),
      ],
    },
  ];
}

/** Loads a race, and fails the build unless the model checker's run arrives at the same counts. */
function loadVariant(id: string, modelRunId: string, language: Language): RelayVariant {
  const { run, view, artifact } = loadRace(id, language);
  if (!isIndependentOfWaitTiming(view.race)) {
    return failBuild(undefined, `in "${id}" it matters when a transaction begins to wait`);
  }
  const interleavings = listCompletedInterleavings(view.race);
  const failingCount = interleavings.filter(({ isBroken }) => isBroken).length;
  const { explored, properties } = loadInterleaving(modelRunId).interleaving;
  const modelCounts = `${properties[0]?.interleavings} of ${explored?.interleavings}`;
  if (modelCounts !== `${failingCount} of ${interleavings.length}`) {
    return failBuild(undefined, `"${id}" and "${modelRunId}" count different orders`);
  }
  return { run, modelRunId, artifact, interleavings, failingCount };
}
