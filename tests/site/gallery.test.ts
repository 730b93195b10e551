import { expect, test } from "vitest";
import { readHostHeaders } from "../../scripts/pages/host-headers.ts";
import { base, dist, listContentPages, listSiteFiles } from "../support/built-site.ts";
import { openIsolatedTab } from "./support/shared-tab.ts";
import { setUpSite } from "./support/site-fixture.ts";

const site = setUpSite({ rendersFrames: false });

test.for(["en", "ja"])(
  "Rerun in the %s gallery reproduces its run and executes an edit, under the site's headers",
  async (language) => {
    const page = await openIsolatedTab(site);
    const errors: string[] = [];
    page.on("console", (message) => message.type() === "error" && errors.push(message.text()));
    await page.goto(site.url(`${language}/notes/gallery/`));
    const host = page.locator("receipts-rerun");
    const rerun = async () => {
      await host.getByRole("button").first().press("Enter");
      await host.locator(".receipts-verdict").waitFor({ state: "attached" });
      return host.getAttribute("data-state");
    };
    expect(await rerun()).toBe("same");
    await host.locator("textarea").evaluate((editor: HTMLTextAreaElement) => {
      editor.value = editor.value.replace("[25, ", "[26, ");
    });
    expect(await rerun()).toBe("edited");
    expect(await host.locator("pre").first().textContent()).toMatch(/^26 items/);
    expect(errors).toEqual([]);
  },
);

test("only the gallery may have a frame, and only the frame of Rerun may be embedded", () => {
  const framing = listContentPages().filter(({ html }) => /<meta [^>]*frame-src/.test(html));
  expect(framing.map(({ url }) => url)).toEqual([
    `${base}en/notes/gallery/`,
    `${base}ja/notes/gallery/`,
  ]);
  const getHeaders = readHostHeaders(dist);
  const exceptions = listSiteFiles()
    .map((name) => `${name} ${getHeaders(`/${name}`)["content-security-policy"]}`)
    .filter((line) => !line.includes("frame-ancestors 'none'"));
  expect(exceptions).toEqual([
    expect.stringMatching(/^_astro\/rerun-frame-\w+\.html frame-ancestors 'self'$/),
  ]);
});
