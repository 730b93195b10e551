import { expect, test } from "vitest";
import { selectTranslations } from "./translated-entries.ts";

const entries = [{ id: "en/one" }, { id: "en/two" }, { id: "ja/one" }];

test("an article without a translation falls back to English", () => {
  expect(selectTranslations(entries, "ja")).toEqual([{ id: "ja/one" }, { id: "en/two" }]);
});

test("a translation without an English original is rejected", () => {
  expect(() => selectTranslations([...entries, { id: "ja/three" }], "en")).toThrow(
    "Add en/three.mdx",
  );
});
