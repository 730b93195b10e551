import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { bundlePlayer, playerFile } from "./bundle.ts";

test("the committed race player matches its sources (regenerate it with `node scripts/start.mjs scripts/generate/race-player.ts`)", async () => {
  expect(readFileSync(playerFile, "utf8")).toBe(await bundlePlayer());
});
