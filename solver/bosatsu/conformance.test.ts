import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, test } from "vitest";
import { type Compilation, compile } from "./compile.ts";
import { libraryExternals } from "./evaluate/externals.ts";
import { testPackage } from "./evaluate/package-tests.ts";
import { failuresIn } from "./evaluate/test-lines.ts";

// The language's own tests, which are also a demo: here each package alone, on JavaScript's stack and
// on the machine's.

const folder = join(import.meta.dirname, "../../content/demos/language");
const files = readdirSync(folder)
  .filter((name) => name.endsWith(".bosatsu"))
  .sort();

const nothing = { write: () => undefined, read: () => new Uint8Array(0) };

const compilations = new Map<string, Compilation>();

/** Compiles a file, once for both stacks. */
function compiled(name: string): Compilation {
  const source = { path: name, text: readFileSync(join(folder, name), "utf8") };
  const made = compilations.get(name) ?? compile([source]);
  compilations.set(name, made);
  return made;
}

test("there are some", () => expect(files.length).toBeGreaterThan(15));

describe.each([
  ["JavaScript's stack first", false],
  ["the machine's stack", true],
])("on %s", (_, deep) => {
  test.each(files)("%s", (name) => {
    const { packages, problems } = compiled(name);
    expect(problems).toEqual([]);
    const own = packages.find(({ resolved }) => resolved.path === name);
    if (own === undefined) throw new Error(`${name} is not there`);
    const host = { externals: libraryExternals(() => {}), prog: nothing, deep };
    const outcome = testPackage(own, packages, host);
    if (outcome.tag !== "tested") throw new Error(JSON.stringify(outcome));
    expect(failuresIn(outcome.lines)).toEqual([]);
  });
});
