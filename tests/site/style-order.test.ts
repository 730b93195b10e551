import { expect, test } from "vitest";
import { listContentPages, readSiteFile } from "../support/built-site.ts";

test("every page loads the styles of the components and then the site's theme, from one file", () => {
  const lists = new Set(
    listContentPages().map(({ html }) => html.match(/_astro\/[\w.-]+\.css/g)?.join() ?? ""),
  );
  expect(lists.size).toBeGreaterThan(0);
  for (const list of lists) {
    const sheets = list.split(",").map((name) => readSiteFile(name).toString());
    const shared = sheets.filter((text) => text.includes(":where(.receipts-runs)"));
    expect(
      shared.map((text) => /:where\(\.receipts-runs\).*\.site-footer/s.test(text)),
      list,
    ).toEqual([true]);
  }
});
