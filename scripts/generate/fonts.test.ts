import { readFile } from "node:fs/promises";
import { expect, test } from "vitest";
import { inRoot } from "../common/paths.ts";
import { generateFont, siteFonts } from "./fonts.ts";

test.each(siteFonts)(
  "the committed font $name matches the subset generated from its package",
  async (font) => {
    const committed = await readFile(inRoot("site", "fonts", font.name));
    expect(
      (await generateFont(font)).equals(committed),
      "regenerate it with `node scripts/generate/fonts.ts`",
    ).toBe(true);
  },
);

test("both fonts together are at most 60 kB", async () => {
  const sizes = await Promise.all(
    siteFonts.map(async ({ name }) => (await readFile(inRoot("site", "fonts", name))).length),
  );
  expect(sizes.reduce((sum, size) => sum + size, 0)).toBeLessThanOrEqual(60_000);
});
