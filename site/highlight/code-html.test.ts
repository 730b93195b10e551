import { afterEach, expect, test, vi } from "vitest";
import { renderCodeHtml } from "./code-html.ts";

afterEach(() => vi.restoreAllMocks());

test.each([
  ["sql", "select 1 from postings where amount > 0"],
  ["ts", "export const total = 1 + 2;"],
  ["json", '{"total": 1}'],
  ["bosatsu", "total = add(1, 2)"],
])(
  "highlights %s identically on a slow machine, simulated by a clock that advances one second per reading",
  async (kind, text) => {
    const expectedHtml = await renderCodeHtml({ name: `quick.${kind}`, text });
    expect(expectedHtml).toContain('<span class="c-number">');
    let now = Date.now();
    vi.spyOn(Date, "now").mockImplementation(() => {
      now += 1000;
      return now;
    });
    expect(await renderCodeHtml({ name: `slow.${kind}`, text })).toBe(expectedHtml);
  },
);

test("caches blocks separately by text, language and anchor", async () => {
  const code = { name: "a.json", text: "true" };
  const changes = [{}, { text: "null" }, { name: "a.txt" }, { anchor: "" }, { anchor: "a" }];
  const blocks = await Promise.all(changes.map((change) => renderCodeHtml({ ...code, ...change })));
  expect(new Set(blocks).size).toBe(changes.length);
});
