import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { picturePath, renderReadmePicture } from "./readme-picture.ts";

test("the README's picture is up to date with scripts/generate/readme-picture.ts", () => {
  expect(readFileSync(picturePath, "utf8")).toBe(renderReadmePicture());
});
