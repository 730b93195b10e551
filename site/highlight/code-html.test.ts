import { afterEach, expect, test, vi } from "vitest";
import { codeHtml } from "./code-html.ts";

afterEach(() => vi.restoreAllMocks());

test.each([
  ["sql", "select 1 from postings where amount > 0"],
  ["ts", "export const total = 1 + 2;"],
  ["json", '{"total": 1}'],
  ["bosatsu", "total = add(1, 2)"],
])("a machine that takes a second for each step colours %s like any other", async (kind, text) => {
  const quick = await codeHtml({ name: `quick.${kind}`, text });
  expect(quick).toContain('<span class="c-number">');
  let now = Date.now();
  vi.spyOn(Date, "now").mockImplementation(() => {
    now += 1000;
    return now;
  });
  expect(await codeHtml({ name: `slow.${kind}`, text })).toBe(quick);
});

test("another text, language or anchor gives another block", async () => {
  const code = { name: "a.json", text: "true" };
  const changes = [{}, { text: "null" }, { name: "a.txt" }, { anchor: "" }, { anchor: "a" }];
  const blocks = await Promise.all(changes.map((change) => codeHtml({ ...code, ...change })));
  expect(new Set(blocks).size).toBe(changes.length);
});
