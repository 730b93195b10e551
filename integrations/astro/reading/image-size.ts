/** The size of an image in CSS pixels. */
export type ImageSize = { readonly width: number; readonly height: number };

/**
 * Returns the declared size of a PNG or SVG, so that a page can reserve space while it loads. Returns undefined if no
 * size is declared, and for other formats.
 */
export function readImageSize(bytes: Uint8Array, mediaType: string): ImageSize | undefined {
  if (mediaType === "image/png") return readPngSize(bytes);
  return mediaType === "image/svg+xml" ? readSvgSize(new TextDecoder().decode(bytes)) : undefined;
}

const pngSignature = [0x89, 0x50, 0x4e, 0x47, 0x0d, 0x0a, 0x1a, 0x0a];

/** Reads the size from the first chunk, which in a PNG is always the header and starts with the width and height. */
function readPngSize(bytes: Uint8Array): ImageSize | undefined {
  if (bytes.length < 24 || pngSignature.some((byte, index) => bytes[index] !== byte))
    return undefined;
  const view = new DataView(bytes.buffer, bytes.byteOffset, bytes.byteLength);
  return { width: view.getUint32(16), height: view.getUint32(20) };
}

/** The number of pixels in each SVG unit (CSS Values and Units, "Absolute lengths"). */
const pixelsPerUnit: Readonly<Record<string, number>> = {
  "": 1,
  px: 1,
  pt: 96 / 72,
  pc: 16,
  in: 96,
  cm: 96 / 2.54,
  mm: 96 / 25.4,
};

function readSvgSize(text: string): ImageSize | undefined {
  const [tag = ""] = /<svg\b(?:[^>"']|"[^"]*"|'[^']*')*>/.exec(text) ?? [];
  const width = toPixels(getAttribute(tag, "width"));
  const height = toPixels(getAttribute(tag, "height"));
  if (width !== undefined && height !== undefined) return { width, height };
  const [, , viewWidth, viewHeight] = (getAttribute(tag, "viewBox") ?? "")
    .trim()
    .split(/[\s,]+/)
    .map(Number);
  if (viewWidth === undefined || viewHeight === undefined || !(viewWidth > 0 && viewHeight > 0))
    return undefined;
  return { width: Math.round(viewWidth), height: Math.round(viewHeight) };
}

function getAttribute(tag: string, name: string): string | undefined {
  const match = new RegExp(`\\s${name}\\s*=\\s*(?:"([^"]*)"|'([^']*)')`).exec(tag);
  return match?.[1] ?? match?.[2];
}

function toPixels(length: string | undefined): number | undefined {
  const [, number, unit = ""] =
    /^\s*(\d*\.?\d+(?:e[+-]?\d+)?)([a-z]*)\s*$/i.exec(length ?? "") ?? [];
  const factor = pixelsPerUnit[unit.toLowerCase()];
  const size = factor === undefined ? 0 : Math.round(Number(number) * factor);
  return size > 0 ? size : undefined;
}
