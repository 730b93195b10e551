import { deflateSync } from "node:zlib";
import { expect, test } from "vitest";
import { createHeader, createImageData, encodePng, type TestChunk } from "./png.testing.ts";
import { isSamePicture } from "./png.ts";

const header = createHeader(2, 2);
const rows = [0, 10, 20, 0, 30, 25];
const data = createImageData(rows);
const picture = encodePng(header, data);
const stream = Buffer.from(data[1]);
const halves = [
  ["IDAT", stream.subarray(0, 3)],
  ["IDAT", stream.subarray(3)],
] as const;

test.for<readonly [string, readonly TestChunk[]]>([
  ["text", [["tEXt", "Software\0a"], ["zTXt", "a\0\0"], data, ["iTXt", "a\0"]]],
  ["a time", [["tIME", "1234567"], data]],
  ["another compression level", [createImageData(rows, 0)]],
  ["its data in two chunks", halves],
  ["the Sub and Up filters", [createImageData([1, 10, 10, 2, 20, 5])]],
  ["the Average filter", [createImageData([3, 10, 15, 3, 25, 0])]],
  ["the Paeth filter", [createImageData([4, 10, 10, 4, 20, 251])]],
])("a PNG with %s is the same picture", ([, chunks]) => {
  expect(isSamePicture(picture, encodePng(header, ...chunks))).toBe(true);
});

test.for<readonly [string, Buffer]>([
  ["another pixel", encodePng(header, createImageData(rows.with(5, 26)))],
  ["the same bytes under another filter", encodePng(header, createImageData(rows.with(3, 2)))],
  ["an unknown filter", encodePng(header, createImageData([5, 10, 10, 5, 20, 251]))],
  ["another colour type", encodePng(createHeader(2, 2, { colourType: 3 }), data)],
  ["too few rows", encodePng(header, createImageData(rows.slice(0, 3)))],
  ["too many rows", encodePng(header, createImageData([...rows, 0, 0, 0]))],
  ["text within its data", encodePng(header, halves[0], ["tEXt", "a\0"], halves[1])],
  ["a profile in its text", encodePng(header, ["zTXt", "Raw profile type icc\0"], data)],
  ["a wrong checksum", Buffer.concat([picture.subarray(0, -1), Buffer.of(0)])],
  ["bytes after its end", Buffer.concat([picture, Buffer.of(0)])],
  ["no end", picture.subarray(0, -12)],
])("a PNG with %s is another picture", ([, other]) => {
  expect([isSamePicture(picture, other), isSamePicture(other, picture)]).toEqual([false, false]);
});

test.for(["PLTE", "tRNS", "gAMA", "iCCP", "sRGB", "cICP", "eXIf", "pHYs", "acTL", "fdAT", "prVt"])(
  "a new or changed %s chunk makes another picture",
  (type) => {
    const create = (content: string) => encodePng(header, [type, content], data);
    expect(isSamePicture(picture, create("a"))).toBe(false);
    expect(isSamePicture(create("a"), create("b"))).toBe(false);
  },
);

test("a filter does not reach across the passes of an interlaced image", () => {
  const create = (...passes: readonly number[]) =>
    encodePng(createHeader(2, 2, { interlacing: 1 }), createImageData(passes));
  const plain = create(0, 10, 0, 20, 0, 30, 25);
  expect(isSamePicture(plain, create(2, 10, 2, 20, 1, 30, 251))).toBe(true);
  expect(isSamePicture(plain, create(0, 10, 2, 10, 0, 30, 25))).toBe(false);
});

test("a filter refers to the same byte of the previous pixel", () => {
  const create = (...row: readonly number[]) =>
    encodePng(createHeader(2, 1, { depth: 16 }), createImageData(row));
  expect(isSamePicture(create(0, 1, 2, 4, 8), create(1, 1, 2, 3, 6))).toBe(true);
  expect(isSamePicture(create(0, 1, 2, 4, 8), create(1, 1, 1, 2, 4))).toBe(false);
});

test.for([2, 2 ** 31 - 1])("data that does not fit a size of %i is not compared", (size) => {
  const create = (level: number) =>
    encodePng(createHeader(size, size), ["IDAT", deflateSync(Buffer.alloc(2 ** 16), { level })]);
  expect(isSamePicture(create(0), create(9))).toBe(false);
});
