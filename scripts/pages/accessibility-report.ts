import { languages } from "@receipts/formats/site/languages.ts";
import { chromium } from "playwright-core";
import { findOrInstallBrowser } from "../install/browser.ts";
import { runAxe } from "./axe.ts";
import { samplePagePaths } from "./page-kinds.ts";
import { startPreview } from "./preview.ts";

/** The axe results for one page in one colour scheme. */
type PageReport = {
  readonly page: string;
  readonly colours: "light" | "dark";
  /** The number of rules that apply to the page and pass. */
  readonly passes: number;
  readonly violations: readonly { readonly rule: string; readonly elements: readonly string[] }[];
  /** The rules that axe could not decide, which need manual review. */
  readonly undecided: readonly string[];
};

export type AccessibilityReport = {
  readonly schema: "receipts.accessibility/1";
  readonly axe: string;
  readonly pages: readonly PageReport[];
};

/** Runs axe on one page of each kind, in every language and both colour schemes, with every `<details>` element open. */
export async function createAccessibilityReport(
  siteDirectory: string,
  pagePaths = samplePagePaths,
): Promise<AccessibilityReport> {
  const preview = await startPreview(siteDirectory);
  const browser = await chromium.launch({
    executablePath: await findOrInstallBrowser(),
    args: ["--no-sandbox", "--disable-gpu"],
  });
  try {
    const pages: PageReport[] = [];
    let axeVersion = "";
    for (const colourScheme of ["light", "dark"] as const) {
      const context = await browser.newContext({ colorScheme: colourScheme });
      const tab = await context.newPage();
      for (const page of expandToAllLanguages(pagePaths)) {
        await tab.goto(preview.url + page);
        const result = await runAxe(tab);
        axeVersion = result.testEngine.version;
        pages.push({
          page,
          colours: colourScheme,
          passes: result.passes.length,
          violations: result.violations.map(({ id, nodes }) => ({
            rule: id,
            elements: nodes.map(({ html }) => html),
          })),
          undecided: result.incomplete.map(({ id }) => id),
        });
      }
      await context.close();
    }
    return { schema: "receipts.accessibility/1", axe: axeVersion, pages };
  } finally {
    await browser.close();
    await preview.stop();
  }
}

function expandToAllLanguages(pages: readonly string[]): readonly string[] {
  const kinds = [...new Set(pages.map((page) => page.replace(/^\w+\//, "")))];
  return kinds.flatMap((kind) => languages.map((language) => `${language}/${kind}`));
}
