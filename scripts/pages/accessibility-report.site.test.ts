import { execFile } from "node:child_process";
import { promisify } from "node:util";
import { expect, test } from "vitest";
import { dist } from "../../tests/support/built-site.ts";
import type { AccessibilityReport } from "./accessibility-report.ts";

test("the accessibility report checks a page in both languages and both colour schemes", async () => {
  // Astro's preview server changes the environment of its process.
  const script = `const { createAccessibilityReport } = await import(process.argv[1]);
    console.log(JSON.stringify(await createAccessibilityReport(process.argv[2], ["en/demos/"])));`;
  const module = new URL("accessibility-report.ts", import.meta.url).href;
  const args = ["--input-type=module", "--eval", script, module, dist];
  const { stdout } = await promisify(execFile)(process.execPath, args);
  const { pages }: AccessibilityReport = JSON.parse(stdout);
  expect(pages.map(({ page, colours }) => `${page} ${colours}`)).toEqual([
    "en/demos/ light",
    "ja/demos/ light",
    "en/demos/ dark",
    "ja/demos/ dark",
  ]);
  expect(pages.filter(({ passes, violations }) => passes === 0 || violations.length > 0)).toEqual(
    [],
  );
});
