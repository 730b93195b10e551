import { expect, test } from "vitest";
import { convertPage, mapDiagnosticsToPages } from "./convert-page.ts";

const page = `---
const { run } = Astro.props;
const count: number = run;
---
<p title={count.toFixed("a")}>日本 {undeclared}</p>
<script>
  const text: string = 5;
</script>
`;

/** Returns the diagnostic that the compiler would print for `text` in the converted page or its script. */
function fakeDiagnostic(index: number, text: string, code = "TS2322"): string {
  const converted = convertPage("site/a.astro", page).files[index]?.code ?? "";
  const before = converted.slice(0, converted.indexOf(text)).split("\n");
  return `a.tsx(${before.length},${(before.at(-1)?.length ?? 0) + 1}): error ${code}: Wrong.`;
}

test.each([
  ["in the frontmatter", 0, "count: number", "site/a.astro(3,7): error TS2322: Wrong."],
  ["in an attribute", 0, '"a"', "site/a.astro(5,25): error TS2322: Wrong."],
  ["after non-Latin text", 0, "undeclared", "site/a.astro(5,35): error TS2322: Wrong."],
  ["in a script element", 1, "text", "site/a.astro(7,9): error TS2322: Wrong."],
])("a type error %s is reported at its position in the page", (_, index, text, expected) => {
  const { files } = convertPage("site/a.astro", page);
  const file = files[index];
  if (file === undefined) throw new Error("the page has no such part");
  const compilerOutput = `${fakeDiagnostic(index, text)}\n  Because.\nother.ts(1,2): error TS1: Else.\n`;
  expect(mapDiagnosticsToPages(compilerOutput, new Map([["a.tsx", file]]))).toEqual([
    `${expected}\n  Because.`,
    "other.ts(1,2): error TS1: Else.",
  ]);
});

test("type checking ignores unused declarations in code generated from an Astro page, but reports its type errors", () => {
  const [file] = convertPage("site/a.astro", page).files;
  if (file === undefined) throw new Error("the page was not converted");
  const files = new Map([["a.tsx", file]]);
  const generated = "export default function";
  expect(mapDiagnosticsToPages(fakeDiagnostic(0, generated, "TS6133"), files)).toEqual([]);
  expect(mapDiagnosticsToPages(fakeDiagnostic(0, generated), files)).toEqual([
    "site/a.astro(1,1): error TS2322: Wrong.",
  ]);
});

test("a page with a syntax error produces an error with its position", () => {
  const [error] = convertPage("site/a.astro", "<p>{</p>\n").errors;
  expect(error).toMatch(/^site\/a\.astro\(\d+,\d+\): error: ./);
});
