import type { AstroConfig } from "astro";
import { expect, test } from "vitest";
import type { Options } from "./options.ts";
import { resolveSettings } from "./settings.ts";

const config = {
  base: "/",
  build: { format: "directory" },
  trailingSlash: "ignore",
} as AstroConfig;
const good = (text: string) => ({ en: { good: text } });

test.each<[string, Options, string]>([
  ["neither option", {}, "reproduced"],
  ["messages", { messages: good("new") }, "new"],
  ["the deprecated option words", { words: good("old") }, "old"],
  ["both messages and words", { messages: good("new"), words: good("old") }, "new"],
])(
  "the integration resolves its messages when the options contain %s",
  (_description, options, expected) => {
    const { words: messagesByLanguage } = resolveSettings(options, config, {
      root: "/",
      warn: expect.fail,
    });
    expect(messagesByLanguage["en"]).toMatchObject({ good: expected, bad: "changed" });
  },
);

test("a language without a full translation falls back to English, with a warning that names messages", () => {
  const warnings: string[] = [];
  const options = { languages: ["de"], messages: { de: { good: "reproduziert" } } };
  const { words: messagesByLanguage } = resolveSettings(options, config, {
    root: "/",
    warn: (text) => warnings.push(text),
  });
  expect(messagesByLanguage["de"]).toMatchObject({ good: "reproduziert", bad: "changed" });
  expect(warnings).toEqual([expect.stringContaining('receipts({ messages: { "de"')]);
});
