import { readFileSync } from "node:fs";
import type axe from "axe-core";
import type { Page } from "playwright-core";

declare global {
  interface Window {
    readonly axe?: typeof axe;
  }
}

type AxeOptions = {
  /** Selectors of the elements to check. Defaults to the whole page. */
  readonly within?: readonly string[];
  /** Runs only these rules. */
  readonly rules?: readonly string[];
};

const source = readFileSync(new URL(import.meta.resolve("axe-core/axe.min.js")), "utf8");

/** The rules that depend on colours. All others give the same result in every colour scheme. */
const colourRules = ["color-contrast", "link-in-text-block"];

/**
 * Runs axe on a page in its current state, with every `<details>` element open. The report omits the elements
 * that pass a rule, because copying them out of the browser takes longer than checking them.
 */
export async function runAxe(page: Page, options: AxeOptions = {}): Promise<axe.AxeResults> {
  if (await page.evaluate(() => window.axe === undefined)) await injectAxe(page);
  const report = await page.evaluate(async ({ within, rules }) => {
    for (const it of document.querySelectorAll("details")) it.open = true;
    // Forcing a layout makes the page request its fonts.
    document.body.getBoundingClientRect();
    await document.fonts.ready;
    // ICU loads its Japanese dictionary on first use, and until then it splits text that starts with "ー" differently.
    // axe would then split a label and its accessible name into different words, so load the dictionary first.
    Array.from(new Intl.Segmenter("ja", { granularity: "word" }).segment("日本語"));
    const results = await window.axe?.run(within === undefined ? document : [...within], {
      resultTypes: ["violations", "incomplete"],
      ...(rules === undefined ? {} : { runOnly: { type: "rule", values: [...rules] } }),
    });
    return JSON.stringify(results);
  }, options);
  return rejectInvisibleText(JSON.parse(report));
}

/** Makes a violation of text in the colour of its background. axe leaves it undecided, as if it were hidden on purpose. */
function rejectInvisibleText(results: axe.AxeResults): axe.AxeResults {
  const invisible = results.incomplete.flatMap((rule) => {
    const nodes = rule.nodes.filter(({ any }) =>
      any.some(({ data }) => data?.messageKey === "equalRatio"),
    );
    return nodes.length === 0 ? [] : { ...rule, nodes };
  });
  return { ...results, violations: [...results.violations, ...invisible] };
}

/** Injects axe into a page as a script, which the browser compiles once for all pages of a tab. */
async function injectAxe(page: Page): Promise<void> {
  const session = await page.context().newCDPSession(page);
  const { exceptionDetails } = await session.send("Runtime.evaluate", { expression: source });
  await session.detach();
  if (exceptionDetails !== undefined)
    throw new Error(`axe failed to load: ${exceptionDetails.text}`);
}

/**
 * Lists each violated rule with the elements that violate it, and each rule that axe could not evaluate because of an
 * error.
 */
export function listViolations({ violations, incomplete }: axe.AxeResults): readonly string[] {
  return [
    ...violations.map(({ id, nodes }) => `${id}: ${nodes.map((it) => it.html).join(" | ")}`),
    ...incomplete.flatMap(({ id, error }) =>
      error === undefined ? [] : `${id}: ${error.message}`,
    ),
  ];
}

/** Lists the rules that a page violates in the light or the dark colour scheme. The page is left in the dark scheme. */
export async function listViolationsInBothSchemes(
  page: Page,
  options: Pick<AxeOptions, "within"> = {},
): Promise<readonly string[]> {
  await page.emulateMedia({ colorScheme: "light" });
  const light = listViolations(await runAxe(page, options));
  await page.emulateMedia({ colorScheme: "dark" });
  const dark = listViolations(await runAxe(page, { ...options, rules: colourRules }));
  return [...light, ...dark.map((violation) => `dark: ${violation}`)];
}
