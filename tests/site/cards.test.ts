import { Resvg } from "@resvg/resvg-js";
import { expect, test } from "vitest";
import { builtBytes, builtFiles } from "../support/built-site.ts";

const cards = builtFiles().filter((name) => /^cards\/.*\.png$/.test(name));

/** The pixels of a card as a phone shows it, 300 wide, each as one number. */
function pixelsOf(name: string): readonly number[] {
  const png = builtBytes(name).toString("base64");
  const svg = `<svg xmlns="http://www.w3.org/2000/svg" width="300" height="158"><image width="300" height="158" href="data:image/png;base64,${png}"/></svg>`;
  const { pixels } = new Resvg(svg).render();
  return Array.from({ length: pixels.length / 4 }, (_, at) => pixels.readUIntBE(at * 4, 3));
}

test("there is a card for each language, and for the pages that open with a picture", () => {
  for (const page of ["home", "audit", "blog-why-the-watermark", "demos-admission"]) {
    expect(cards).toEqual(expect.arrayContaining([`cards/en/${page}.png`, `cards/ja/${page}.png`]));
  }
});

test.each(cards)("%s is light, and something can be seen on it", (name) => {
  const pixels = pixelsOf(name);
  const counts = new Map<number, number>();
  for (const pixel of pixels) counts.set(pixel, (counts.get(pixel) ?? 0) + 1);
  const [most] = [...counts].sort(([, a], [, b]) => b - a);
  const [colour = 0, count = 0] = most ?? [];
  expect(colour).toBeGreaterThan(0xf00000);
  expect(count / pixels.length).toBeLessThan(0.985);
});
