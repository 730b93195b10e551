import { crc32, deflateSync } from "node:zlib";

export type TestChunk = readonly [type: string, data: string | Buffer];

export function encodePng(...chunks: readonly TestChunk[]): Buffer {
  const parts = [...chunks, ["IEND", ""] as const].flatMap(([type, data]) => {
    const body = Buffer.concat([Buffer.from(type), Buffer.from(data)]);
    return [encodeNumber(body.length - 4), body, encodeNumber(crc32(body))];
  });
  return Buffer.concat([Buffer.from("89504e470d0a1a0a", "hex"), ...parts]);
}

/** Returns the header of an image, by default of 8-bit grey. */
export function createHeader(
  width: number,
  height: number,
  { depth = 8, colourType = 0, interlacing = 0 } = {},
): TestChunk {
  const format = Buffer.of(depth, colourType, 0, 0, interlacing);
  return ["IHDR", Buffer.concat([encodeNumber(width), encodeNumber(height), format])];
}

/** Compresses rows, each of which starts with its filter type. */
export function createImageData(rows: readonly number[], level = 6): TestChunk {
  return ["IDAT", deflateSync(Buffer.from(rows), { level })];
}

function encodeNumber(value: number): Buffer {
  const bytes = Buffer.alloc(4);
  bytes.writeUInt32BE(value);
  return bytes;
}
