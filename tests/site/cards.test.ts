import { Resvg } from "@resvg/resvg-js";
import { expect, test } from "vitest";
import { listSiteFiles, readSiteFile } from "../support/built-site.ts";

const cards = listSiteFiles().filter((name) => /^cards\/.*\.png$/.test(name));

/** Returns the pixels of a social card at a phone's width of 300 pixels, each as one number. */
function renderPixels(name: string): readonly number[] {
  const png = readSiteFile(name).toString("base64");
  const svg = `<svg xmlns="http://www.w3.org/2000/svg" width="300" height="158"><image width="300" height="158" href="data:image/png;base64,${png}"/></svg>`;
  const { pixels } = new Resvg(svg, { font: { loadSystemFonts: false } }).render();
  return Array.from({ length: pixels.length / 4 }, (_, index) => pixels.readUIntBE(index * 4, 3));
}

test("the pages that open with an image have a social card in each language", () => {
  for (const page of ["home", "audit", "blog-why-the-watermark", "demos-admission"]) {
    expect(cards).toEqual(expect.arrayContaining([`cards/en/${page}.png`, `cards/ja/${page}.png`]));
  }
});

test.each(cards)("the social card %s is light, not blank and not cut off", (name) => {
  const pixels = renderPixels(name);
  const counts = new Map<number, number>();
  for (const pixel of pixels) counts.set(pixel, (counts.get(pixel) ?? 0) + 1);
  const [mostCommon] = [...counts].sort(([, a], [, b]) => b - a);
  const [colour = 0, count = 0] = mostCommon ?? [];
  expect(colour).toBeGreaterThan(0xf00000);
  expect(count / pixels.length).toBeLessThan(0.985);
  const rightEdge = pixels.filter((_, index) => index % 300 === 298).slice(1, -1);
  expect(new Set(rightEdge)).toEqual(new Set([colour]));
});
