import type { AstroConfig } from "astro";
import { expect, test } from "vitest";
import type { Options } from "./options.ts";
import { resolveSettings } from "./settings.ts";

const config = {
  base: "/",
  build: { format: "directory" },
  trailingSlash: "ignore",
} as AstroConfig;
/** Overrides the English message `good`, the label of a result that was reproduced. `bad` labels one that changed. */
const overrideGoodLabel = (text: string) => ({ en: { good: text } });

test.each<[string, Options, string]>([
  ["no `messages`", {}, "reproduced"],
  ["`messages`", { messages: overrideGoodLabel("new") }, "new"],
])(
  "resolveSettings picks the expected message text when the options contain %s",
  (_description, options, expected) => {
    const { messagesByLanguage } = resolveSettings(options, config, {
      root: "/",
      warn: expect.fail,
    });
    expect(messagesByLanguage["en"]).toMatchObject({ good: expected, bad: "different" });
  },
);

test("a language without a full translation falls back to English, with a warning that points to the `messages` option", () => {
  const warnings: string[] = [];
  const options = { languages: ["de"], messages: { de: { good: "reproduziert" } } };
  const { messagesByLanguage } = resolveSettings(options, config, {
    root: "/",
    warn: (text) => warnings.push(text),
  });
  expect(messagesByLanguage["de"]).toMatchObject({ good: "reproduziert", bad: "different" });
  expect(warnings).toEqual([expect.stringContaining('receipts({ messages: { "de"')]);
});

test.each([
  [undefined, undefined],
  ["http://localhost:4321", undefined],
  ["http://127.0.0.1/", undefined],
  ["https://docs.example/guide/", "https://docs.example"],
])("with the site %s, pages give readers the origin %s", (site, origin) => {
  const settings = resolveSettings(
    {},
    { ...config, ...(site && { site }) },
    { root: "/", warn: expect.fail },
  );
  expect(settings.origin).toBe(origin);
});

test.each<[object, string]>([
  [{ path: "" }, 'receipts({ path }): "" is not a valid path'],
  [{ componentsOnly: true, path: "a b" }, 'receipts({ path }): "a b" is not a valid path'],
  [{ inputPages: "../up" }, 'receipts({ inputPages }): "../up" is not a valid path'],
  [{ figureKind: "count" }, 'figureKind must be "value" or "number"'],
  [{ componentsOnly: "yes" }, "componentsOnly must be true or false"],
])("rejects the options %j", (options, message) => {
  expect(() => resolveSettings(options, config, { root: "/", warn: expect.fail })).toThrow(message);
});
