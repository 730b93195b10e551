import { expect, test } from "vitest";
import { readSurvivorReasons, toMutantKey } from "./outcome.ts";
import { expandGlobs, loadTarget, mutationTargets } from "./targets.ts";

test("expandGlobs returns the files of every alternative, sorted", () => {
  expect(expandGlobs(["scripts/mutation/{trials,mutants{,.test}}.ts"])).toEqual([
    "scripts/mutation/mutants.test.ts",
    "scripts/mutation/mutants.ts",
    "scripts/mutation/trials.ts",
  ]);
});

test("expandGlobs throws when one alternative matches no file", () => {
  expect(() => expandGlobs(["scripts/mutation/{mutants,renamed}.ts"])).toThrow(
    "no file matches scripts/mutation/renamed.ts",
  );
});

test("every mutation target loads, and every entry in survivors.json matches a mutant of some target", () => {
  const mutants = new Set(
    mutationTargets.flatMap(({ name }) => loadTarget(name).mutants.map(toMutantKey)),
  );
  // In survivors.json, `faults` lists the mutants that an entry explains.
  const survivors = readSurvivorReasons().flatMap(({ file, faults }) =>
    faults.map((mutation) => toMutantKey({ file, ...mutation })),
  );
  expect(survivors).not.toEqual([]);
  expect(survivors.filter((key) => !mutants.has(key))).toEqual([]);
});
