import { readFileSync } from "node:fs";
import { decodeMutation, decodeMutationInputs } from "@receipts/formats/site/stress-tests.ts";
import { expect, test } from "vitest";
import { parse } from "yaml";
import { expandGlobs, loadTarget, mutationTargets } from "./targets.ts";

test("expandGlobs returns the files of every alternative, sorted", () => {
  expect(expandGlobs(["scripts/mutation/{stryker,outcome{,.test}}.ts"])).toEqual([
    "scripts/mutation/outcome.test.ts",
    "scripts/mutation/outcome.ts",
    "scripts/mutation/stryker.ts",
  ]);
});

test("expandGlobs throws when one alternative matches no file", () => {
  expect(() => expandGlobs(["scripts/mutation/{outcome,renamed}.ts"])).toThrow(
    "no file matches scripts/mutation/renamed.ts",
  );
});

const names = mutationTargets.map(({ name }) => name);

test.each(names)("the sources and tests of the target %s exist", (name) => {
  expect(() => loadTarget(name)).not.toThrow();
});

test("the mutation workflow runs every target", () => {
  const { jobs } = parse(readFileSync(".github/workflows/mutation.yml", "utf8"));
  expect(jobs.mutation.strategy.matrix.target).toEqual(names);
});

test("every published count belongs to a target, and has the digests of the measured files", () => {
  const counts = decodeMutation(readFileSync("scripts/mutation/results.json", "utf8"));
  const inputs = decodeMutationInputs(readFileSync("scripts/mutation/inputs.json", "utf8"));
  const published = counts.map(({ kernel }) => kernel);
  expect(inputs.map(({ kernel }) => kernel)).toEqual(published);
  expect(names).toEqual(expect.arrayContaining(published));
});
