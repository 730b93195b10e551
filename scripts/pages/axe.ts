import { readFileSync } from "node:fs";
import type axe from "axe-core";
import type { Page } from "playwright-core";

declare global {
  interface Window {
    readonly axe?: typeof axe;
  }
}

type AxeOptions = {
  /** The elements that are read, by selector; the whole page when left out. */
  readonly within?: readonly string[];
  /** Only these rules. */
  readonly rules?: readonly string[];
};

const source = readFileSync(new URL(import.meta.resolve("axe-core/axe.min.js")), "utf8");

/** The rules that look at colours: the others say the same in every colour scheme. */
const colourRules = ["color-contrast", "link-in-text-block"];

/**
 * Returns axe's report on a page as it stands, with every folded part open. It lists only the elements that
 * break a rule: copying all the others out of the browser takes longer than checking them.
 */
export async function readWithAxe(page: Page, options: AxeOptions = {}): Promise<axe.AxeResults> {
  if (await page.evaluate(() => window.axe === undefined)) await page.evaluate(source);
  const report = await page.evaluate(async ({ within, rules }) => {
    for (const it of document.querySelectorAll("details")) it.open = true;
    const found = await window.axe?.run(within === undefined ? document : [...within], {
      resultTypes: ["violations"],
      ...(rules === undefined ? {} : { runOnly: { type: "rule", values: [...rules] } }),
    });
    return JSON.stringify(found);
  }, options);
  return JSON.parse(report);
}

/** Lists each violated rule with the elements that break it. */
export function objections({ violations }: axe.AxeResults): readonly string[] {
  return violations.map(({ id, nodes }) => `${id}: ${nodes.map((it) => it.html).join(" | ")}`);
}

/** Lists the rules that a page violates in light or in dark colours, and leaves it dark. */
export async function objectionsInBothColours(
  page: Page,
  options: Pick<AxeOptions, "within"> = {},
): Promise<readonly string[]> {
  await page.emulateMedia({ colorScheme: "light" });
  const light = objections(await readWithAxe(page, options));
  await page.emulateMedia({ colorScheme: "dark" });
  const dark = objections(await readWithAxe(page, { ...options, rules: colourRules }));
  return [...light, ...dark.map((objection) => `dark: ${objection}`)];
}
