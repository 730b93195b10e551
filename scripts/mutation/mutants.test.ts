import ts from "typescript";
import { describe, expect, test } from "vitest";
import { z } from "zod";
import { instrument } from "./mutants.ts";

/** Returns the mutants of a function body, as `before → after`. */
function listMutants(body: string): readonly string[] {
  const { mutants } = instrument("a.ts", `function f() {\n${body}\n}`, 0);
  return mutants.map(({ before, after }) => `${before} → ${after}`);
}

const path = `\`/a/\${a}\``;

describe("instrument generates the expected mutants for", () => {
  test.for<readonly [string, readonly string[]]>([
    ["return a < b;", ["< → <=", "< → >="]],
    ["return a && b;", ["&& → ||"]],
    ["return a + 5n;", ["5n → 6n", "+ → -"]],
    ["return a < 5;", ["< → <=", "< → >="]],
    ["return !a;", ["!a → a"]],
    ["return get(a) ?? 0;", ["0 → 1", "get(a) ?? 0 → 0"]],
    ["return a[1] ?? 0;", ["1 → 2", "a[1] ?? 0 → 0"]],
    ["return a?.b ?? 0;", ["a?.b ?? 0 → 0"]],
    [
      "return a.sort((x, y) => (x < y ? -1 : 1));",
      ["< → <=", "< → >=", "x < y → true", "x < y → false", "-1 → 1", ".sort(…) → "],
    ],
    ["if (a === b) c();", ["a === b → true", "a === b → false", "c(); → "]],
    ["if (a === undefined) throw b;", ["a === undefined → true"]],
    ["return a[b] ?? -1;", ["a[b] ?? -1 → -1"]],
    ["while (a) {}", ["a → false"]],
    ["return a?.some((x) => x).valueOf();", []],
    ["return a.every(f);", [".every( → .some("]],
    ['return ["x", ""];', ['"x" → ""', '["x", ""] → []']],
    ["[a, b] = c;", ["[a, b] = c; → "]],
    ["return /^a$/;", ["/^a$/ → /a$/", "/^a$/ → /^a/"]],
    [`return ${path};`, [`${path} → ""`]],
    ['throw new Error("x" + 1);', []],
    ['const a: "x" | 1 = true;', ["true → false"]],
    [
      `return \`\n select a from b -- a = b\n where \${c = a} = a and not exists (select) or a > 1\`;`,
      ["not exists → exists", "= → <>", "> → >=", "and → or", "or → and"],
    ],
  ])("%s", ([body, expected]) => {
    expect(listMutants(body)).toEqual(expected);
  });
});

test("instrument does not mutate top-level code or types", () => {
  const source = 'const a = 1 + 2;\ntype A = "x";\nimport b from "b";\n';
  const { text, mutants } = instrument("a.ts", source, 0);
  expect(mutants).toEqual([]);
  expect(text).toContain(source);
});

test("instrument records the line of each mutant and numbers the mutants from the given start", () => {
  const { text, mutants } = instrument("a.ts", "// one\nconst f = () =>\n  a - b;\n", 7);
  expect(mutants).toEqual([{ file: "a.ts", line: 3, code: "a - b;", before: "-", after: "+" }]);
  expect(text).toContain("on(7)");
  expect(text.split("\n")).toHaveLength(4);
});

test("instrumented code returns a different result for each active mutant, and the original result when none is active", async () => {
  const source = `
    export function f(list: readonly number[]): number {
      let sum = 0;
      for (const each of list) if (each > 2) sum += each;
      return sum;
    }`;
  const { text, mutants } = instrument("a.ts", source, 0);
  const results: number[] = [];
  for (const activeMutant of [-1, ...mutants.keys()])
    results.push(await runWithMutant(text, activeMutant));
  expect(
    mutants.map(({ before, after }, index) => `${before} → ${after}: ${results[index + 1]}`),
  ).toEqual([
    "0 → 1: 13",
    "2 → 3: 9",
    "> → >=: 14",
    "> → <=: 3",
    "each > 2 → true: 15",
    "each > 2 → false: 0",
    "+= → -=: -12",
    "sum += each; → : 0",
  ]);
  expect(results[0]).toBe(12);
});

test("instrumented loops count their iterations from 1 on each entry, even without braces", async () => {
  const source = `export const f = () => {
    let n = 0;
    for (const m of [2, 1]) for (let k = 0; k < m; k += 1) n += 1;
    while (n < 5) n += 1;
    return n;
  };`;
  const { text } = instrument("a.ts", source, 0);
  const iterations: number[] = [];
  expect(await runWithMutant(text, -1, (count) => iterations.push(count))).toBe(5);
  expect(iterations).toEqual([1, 1, 2, 2, 1, 1, 2]);
  await expect(
    runWithMutant(text, -1, () => {
      throw new Error("ticked");
    }),
  ).rejects.toThrow("ticked");
});

test("an instrumented loop counts its iterations even when a mutant removes its only statement", async () => {
  const source = `export const f = () => {
    let n = 0;
    for (let k = 0; k < 5; k += 1) n += 1;
    return n;
  };`;
  const { text, mutants } = instrument("a.ts", source, 0);
  const removalMutant = mutants.findIndex(({ after }) => after === "");
  const iterations: number[] = [];
  expect(await runWithMutant(text, removalMutant, (count) => iterations.push(count))).toBe(0);
  expect(iterations).toEqual([1, 2, 3, 4, 5]);
});

let loadCount = 0;

/** Calls the instrumented function with the numbers 1 to 5 and one active mutant. */
async function runWithMutant(
  text: string,
  activeMutant: number,
  tick: (iterations: number) => unknown = () => undefined,
): Promise<number> {
  Object.assign(globalThis, {
    __mutation: { on: (number: number) => number === activeMutant, tick },
  });
  loadCount += 1;
  const options = { module: ts.ModuleKind.ES2022, target: ts.ScriptTarget.ES2022 };
  const code = `${ts.transpileModule(text, { compilerOptions: options }).outputText}\n// ${loadCount}`;
  const loaded: unknown = await import(`data:text/javascript,${encodeURIComponent(code)}`);
  const { f } = z
    .object({ f: z.function({ input: [z.array(z.number())], output: z.number() }) })
    .parse(loaded);
  return f([1, 2, 3, 4, 5]);
}
