import { spawnSync } from "node:child_process";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { afterAll, beforeAll, expect, test } from "vitest";
import { fixtureNames, getFixtureResult } from "../../solver/certificate/results.testing.ts";
import { generateTamperings, type Tampering } from "../../solver/certificate/tamperings.testing.ts";
import { includesNightly } from "../support/nightly.ts";

/**
 * Matches the JSON pointers of the fields that can be verified from a result alone. Both the `yichus` certificate
 * checker and `second_opinion.py`, an independent checker written in Python, verify these fields.
 */
const checkedPointers =
  /^(\/admitted\/\d+|\/order\/\d+|\/rounds\/\w+|\/keys\/\d+\/(final|initial|interval\/\w+|(debits|credits)\/\d+(\/\w+)?)|\/operations\/\d+\/why\/\d+\/(headroom|initial|key|limit|need|shortfall|heldBy\/total))$/;

const hasPython = spawnSync("python3", ["--version"]).status === 0;

let directory: string;

beforeAll(() => {
  directory = mkdtempSync(path.join(tmpdir(), "second-opinions-"));
});

afterAll(() => {
  rmSync(directory, { recursive: true, force: true });
});

function runPythonChecker(): string {
  return spawnSync("python3", ["scripts/audit/second_opinion.py", directory], { encoding: "utf8" })
    .stdout;
}

test.skipIf(!hasPython)(
  "the independent checker second_opinion.py accepts every kind of result and rejects tampered ones",
  async () => {
    const tamperingsByFile = new Map<string, Tampering>();
    for (const name of fixtureNames) {
      const result = await getFixtureResult(name);
      writeFileSync(path.join(directory, `${name}.json`), result);
    }
    expect(runPythonChecker()).toBe(
      `${fixtureNames.length} results added up again, 0 objections.\n`,
    );
    const kinds = new Set<string>();
    for (const [index, name] of fixtureNames.entries()) {
      const json: unknown = JSON.parse(await getFixtureResult(name));
      for (const tampering of generateTamperings(json)) {
        const { pointer, description } = tampering;
        if (!checkedPointers.test(pointer) || description === "null") continue;
        // CI changes each field of a fixture in one array item only.
        const kind = `${name} ${pointer.replaceAll(/\d+/g, "")} ${description}`;
        if (kinds.has(kind) && !includesNightly) continue;
        kinds.add(kind);
        const file = `${index}-${tamperingsByFile.size}.json`;
        tamperingsByFile.set(file, tampering);
        writeFileSync(path.join(directory, file), JSON.stringify(tampering.json));
      }
    }
    const output = runPythonChecker();
    const undetected = [...tamperingsByFile].filter(([file]) => !output.includes(`/${file}: `));
    expect(undetected.map(([, { pointer, description }]) => `${pointer}: ${description}`)).toEqual(
      [],
    );
    expect(tamperingsByFile.size).toBeGreaterThan(includesNightly ? 1000 : 300);
  },
);
