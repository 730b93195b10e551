import {
  decodeFaults,
  decodeFuzz,
  decodeMutation,
  decodeMutationInputs,
  type FaultCounts,
  type FuzzCounts,
  type MutationCounts,
} from "@receipts/formats/site/stress-tests.ts";
import { computeDigest } from "./digests.ts";
import { failBuild } from "./fail-build.ts";
import { readRepositoryFile } from "./repository.ts";

/** The result files in the repository. Each is written by a command and checked in. */
const files = {
  fuzz: "tests/results/fuzz.json",
  faults: "tests/results/faults.json",
  mutation: "scripts/mutation/results.json",
} as const;

export type StressTestKind = keyof typeof files;

/** The documentation page that ends with the counts. */
export const stressTestPage = "docs/benchmarks";

/** The kinds of stress test, in the order in which the page lists them. */
export const stressTestKinds: readonly StressTestKind[] = ["fuzz", "faults", "mutation"];

/** Returns the path under which the site publishes the results of a stress test. */
export function getStressTestPath(kind: StressTestKind): string {
  return `hard-use/${kind}.json`;
}

export function readStressTestText(kind: StressTestKind): string {
  return readRepositoryFile(files[kind]) ?? failBuild(files[kind], "is missing: `--out` writes it");
}

export const loadFuzzCounts = (): FuzzCounts => decodeFuzz(readStressTestText("fuzz"));
export const loadFaultCounts = (): FaultCounts => decodeFaults(readStressTestText("faults"));
export const loadMutationCounts = (): MutationCounts =>
  decodeMutation(readStressTestText("mutation"));

/** Returns the mutation targets with a source or test file that was changed or removed after their measurement. */
export function listOutdatedMutationTargets(): readonly string[] {
  const file = "scripts/mutation/inputs.json";
  const text = readRepositoryFile(file) ?? failBuild(file, "is missing: restore it from git");
  return decodeMutationInputs(text)
    .filter(({ digests }) =>
      Object.entries(digests).some(
        ([path, digest]) => computeDigest(readRepositoryFile(path) ?? "") !== digest,
      ),
    )
    .map(({ kernel: target }) => target);
}
