import { existsSync, mkdtempSync, rmSync, symlinkSync, writeFileSync } from "node:fs";
import os from "node:os";
import path from "node:path";
import { afterAll, afterEach, expect, onTestFinished, test, vi } from "vitest";
import { japaneseFont, requireChromium } from "../../scripts/install/browser.ts";
import { listViolations, runAxe } from "../../scripts/pages/axe.ts";
import { samplePagePaths } from "../../scripts/pages/page-kinds.ts";
import { base, dist } from "../support/built-site.ts";
import { includesNightly } from "../support/nightly.ts";
import { getTestBrowserArgs, openBrowser } from "./support/browser.ts";
import { serveSite } from "./support/static-server.ts";

// GitHub's Ubuntu runners have no Japanese font, and their `chromium` is a symbolic link.

const scratch = mkdtempSync(path.join(os.tmpdir(), "receipts-runner-"));
afterAll(() => rmSync(scratch, { recursive: true, force: true }));
afterEach(() => void vi.unstubAllEnvs());

test("a Chromium that is started through a symbolic link receives clicks", async () => {
  // Debian's `chromium` commands are wrapper scripts for these executables.
  const executables = ["chromium", "chromium-headless-shell"].map(
    (name) => `/usr/lib/chromium/${name}`,
  );
  const target = executables.find(existsSync) ?? requireChromium();
  const link = path.join(scratch, path.basename(target));
  symlinkSync(target, link);
  vi.stubEnv("CHROME_PATH", link);
  const browser = await openBrowser(getTestBrowserArgs());
  onTestFinished(() => browser.close());
  const page = await browser.newPage();
  await page.setContent('<input type="checkbox">');
  await page.click("input");
  expect(await page.isChecked("input")).toBe(true);
});

// The axe rule under test splits text into words. Without a Japanese font, axe is the first code to load the browser's
// Japanese dictionary.
test("without a Japanese font, each accessible name on a Japanese page contains its label", async () => {
  const config = path.join(scratch, "fonts.conf");
  const japanese = '<pattern><patelt name="lang"><string>ja</string></patelt></pattern>';
  writeFileSync(
    config,
    `<fontconfig><include>/etc/fonts/fonts.conf</include><selectfont><rejectfont>${japanese}</rejectfont></selectfont></fontconfig>`,
  );
  vi.stubEnv("FONTCONFIG_FILE", config);
  expect(japaneseFont.isInstalled()).toBe(false);
  const server = await serveSite(dist, base);
  onTestFinished(() => server.close());
  const browser = await openBrowser(getTestBrowserArgs({ rendersFrames: false }));
  onTestFinished(() => browser.close());
  const page = await browser.newPage();
  // Without the dictionary, axe splits this label and its accessible name into different words.
  await page.setContent('<html lang="ja"><a href="/" aria-label="ページ：a.json">ページ</a>');
  const rules = ["label-content-name-mismatch"];
  expect(listViolations(await runAxe(page, { rules }))).toEqual([]);
  const kinds = includesNightly ? samplePagePaths : ["ja/runs/admission/escrow/"];
  const paths = new Set(kinds.map((kind) => kind.replace(/^\w+\//, "ja/")));
  expect(paths.size).toBeGreaterThan(0);
  for (const pagePath of paths) {
    await page.goto(`${server.origin}${base}${pagePath}`);
    const report = await runAxe(page, { rules });
    expect(listViolations(report), pagePath).toEqual([]);
  }
});
