import { hash } from "node:crypto";
import { existsSync, readFileSync } from "node:fs";
import {
  decodeFaults,
  decodeFuzz,
  decodeMutation,
  decodeMutationInputs,
} from "@receipts/formats/site/stress-tests.ts";
import { describe, expect, test } from "vitest";
import packageJson from "../../package.json" with { type: "json" };
import { mutationTargets } from "../../scripts/mutation/targets.ts";
import { stressTestMessages } from "../../site/i18n/en/stress-tests.ts";
import { describeStressTests } from "../../site/views/stress-tests.ts";
import { FAULTS } from "../faults/fault-catalog.ts";
import { subjects } from "../fuzz/subjects.ts";
import { readSiteFile } from "../support/built-site.ts";

const files = {
  fuzz: "tests/results/fuzz.json",
  faults: "tests/results/faults.json",
  mutation: "scripts/mutation/results.json",
} as const;
const readResults = (kind: keyof typeof files) => readFileSync(files[kind], "utf8");
/**
 * The results keep their published JSON keys. `readers` are the fuzzed parsers, and `taken` and `refused` count
 * accepted and rejected inputs. `struck` counts injected faults. In the mutation results, `kernel` is the target and
 * `faults` counts the mutants.
 */
const fuzz = decodeFuzz(readResults("fuzz"));
const faults = decodeFaults(readResults("faults"));
const mutation = decodeMutation(readResults("mutation"));

test("the published stress test results pass, and those of this version cover every fuzz subject and fault", () => {
  const fuzzed = fuzz.readers.map(({ name }) => name);
  const isCurrent = fuzz.version === packageJson.version;
  expect(fuzzed).toEqual(
    subjects.map(({ name }) => name).filter((name) => isCurrent || fuzzed.includes(name)),
  );
  expect(fuzz.readers.filter(({ failure }) => failure !== null)).toEqual([]);
  expect(faults.faults.map(({ fault }) => fault)).toEqual(Object.keys(FAULTS));
  expect(faults.faults.filter(({ failing, struck }) => failing > 0 || struck === 0)).toEqual([]);
});

describe.each(["en", "ja"] as const)(
  "the stress test section of the benchmark method in %s",
  (language) => {
    const getPageHtml = (path: string) => readSiteFile(`${language}/${path}/index.html`).toString();
    const [method = "", html = ""] = getPageHtml("docs/benchmarks").split('id="hard-use"');

    test("follows the description of the stress tests", () => {
      expect(method.split("<h2").at(-1)).toMatch(/^ id="robustness"/);
    });

    const sentences = describeStressTests(
      { fuzz, faults, mutation, outdated: [] },
      stressTestMessages[language],
    );

    test.each(["fuzz", "faults", "mutation"] as const)(
      "has one line with the totals of %s, and a link to the counts",
      (kind) => {
        const [, line = ""] = new RegExp(`<li id="${kind}">(.*?)</li>`, "s").exec(html) ?? [];
        expect(line).toContain(sentences[kind][0]);
        expect(line).toContain(`hard-use/${kind}.json"`);
      },
    );

    test("names the mutation targets that have changed since their measurement, and those without one", () => {
      const inputs = decodeMutationInputs(readFileSync("scripts/mutation/inputs.json", "utf8"));
      const hasChanged = ([file, digest]: [string, string]) =>
        !existsSync(file) || hash("sha256", readFileSync(file)) !== digest;
      const targets = {
        outdated: inputs
          .filter(({ digests }) => Object.entries(digests).some(hasChanged))
          .map(({ kernel }) => kernel),
        unmeasured: mutationTargets
          .map(({ name }) => name)
          .filter((name) => !mutation.some(({ kernel }) => kernel === name)),
      };
      const messages = stressTestMessages[language].mutation;
      for (const kind of ["outdated", "unmeasured"] as const) {
        const note = messages[kind](targets[kind].map((name) => messages.names[name] ?? name));
        if (targets[kind].length > 0) expect(html).toContain(note);
        else expect(html).not.toContain(note.slice(0, -1));
      }
    });
  },
);

test.each(["fuzz", "faults", "mutation"] as const)(
  "the %s results are published as checked in, and are not in SHA256SUMS",
  (kind) => {
    expect(readSiteFile(`hard-use/${kind}.json`).toString()).toBe(readResults(kind));
    expect(readSiteFile("SHA256SUMS").toString()).not.toMatch(/ hard-use/);
  },
);
