import { languages } from "@receipts/formats/site/languages.ts";
import { expect, test } from "vitest";
import { type Translation, withFallback } from "./fallback.ts";

const english = {
  title: "Runs",
  separator: " ",
  count: (runs: number) => `${runs} runs`,
  theme: { light: "Light", dark: "Dark" },
  steps: ["read", "write"],
};

function translate(messages: Translation<typeof english>): typeof english {
  return withFallback(english, { "../ja/runs.ts": { messages } }).ja;
}

test("every language falls back to English if it has no translation of the module", () => {
  expect(withFallback(english, {})).toEqual(
    Object.fromEntries(languages.map((language) => [language, english])),
  );
});

test("a missing message falls back to English, even inside a nested object", () => {
  expect(translate({ theme: { dark: "暗い" } })).toEqual({
    ...english,
    theme: { light: "Light", dark: "暗い" },
  });
});

test("a translated list, function or empty string replaces the English message", () => {
  const messages = { separator: "", count: (runs: number) => `${runs}件`, steps: ["読む"] };
  expect(translate(messages)).toEqual({ ...english, ...messages });
});
