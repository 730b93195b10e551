import { readFileSync } from "node:fs";
import type axe from "axe-core";
import type { Page } from "playwright-core";
import { passOverPlainTexts } from "./plain-texts.ts";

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
  /** Finds the same violations sooner, but may leave fewer texts undecided. */
  readonly violationsOnly?: boolean;
};

const source = readFileSync(new URL(import.meta.resolve("axe-core/axe.min.js")), "utf8");

/** The rules that look at colours: the others say the same in every colour scheme. */
const colourRules = ["color-contrast", "link-in-text-block"];

/**
 * Returns axe's report on a page as it stands, with every folded part open. It lists only the elements that
 * break a rule: copying all the others out of the browser takes longer than checking them.
 */
export async function readWithAxe(page: Page, options: AxeOptions = {}): Promise<axe.AxeResults> {
  if (await page.evaluate(() => window.axe === undefined)) await load(page);
  const restore = options.violationsOnly
    ? await page.evaluateHandle<() => void>(passOverPlainTexts)
    : undefined;
  const report = await page.evaluate(async ({ within, rules }) => {
    for (const it of document.querySelectorAll("details")) it.open = true;
    // Laying the page out asks for its fonts.
    document.body.getBoundingClientRect();
    await document.fonts.ready;
    // ICU loads its Japanese dictionary on first use, and until then splits text that starts with "ー" differently.
    // axe would then find other words in a label than in its accessible name.
    Array.from(new Intl.Segmenter("ja", { granularity: "word" }).segment("日本語"));
    const found = await window.axe?.run(within === undefined ? document : [...within], {
      resultTypes: ["violations"],
      ...(rules === undefined ? {} : { runOnly: { type: "rule", values: [...rules] } }),
    });
    return JSON.stringify(found);
  }, options);
  await restore?.evaluate((it) => it());
  return JSON.parse(report);
}

/** Brings axe into a page as a script, which the browser compiles once for all pages of a tab. */
async function load(page: Page): Promise<void> {
  const session = await page.context().newCDPSession(page);
  const { exceptionDetails } = await session.send("Runtime.evaluate", { expression: source });
  await session.detach();
  if (exceptionDetails !== undefined)
    throw new Error(`axe failed to load: ${exceptionDetails.text}`);
}

/** Lists each violated rule with the elements that break it, and each rule that axe gave up on with an error. */
export function objections({ violations, incomplete }: axe.AxeResults): readonly string[] {
  return [
    ...violations.map(({ id, nodes }) => `${id}: ${nodes.map((it) => it.html).join(" | ")}`),
    ...incomplete.flatMap(({ id, error }) =>
      error === undefined ? [] : `${id}: ${error.message}`,
    ),
  ];
}

/** Lists the rules that a page violates in light or in dark colours, and leaves it dark. */
export async function objectionsInBothColours(
  page: Page,
  options: Pick<AxeOptions, "within"> = {},
): Promise<readonly string[]> {
  const asked = { ...options, violationsOnly: true };
  await page.emulateMedia({ colorScheme: "light" });
  const light = objections(await readWithAxe(page, asked));
  await page.emulateMedia({ colorScheme: "dark" });
  const dark = objections(await readWithAxe(page, { ...asked, rules: colourRules }));
  return [...light, ...dark.map((objection) => `dark: ${objection}`)];
}
