/** How large a picture is, in pixels of a page. */
export type PictureSize = { readonly width: number; readonly height: number };

/**
 * Returns the size that a PNG or an SVG says it has, so that a page keeps the place free while it loads;
 * undefined where it says none, and for other pictures.
 */
export function pictureSize(bytes: Uint8Array, mediaType: string): PictureSize | undefined {
  if (mediaType === "image/png") return pngSize(bytes);
  return mediaType === "image/svg+xml" ? svgSize(new TextDecoder().decode(bytes)) : undefined;
}

const pngSignature = [0x89, 0x50, 0x4e, 0x47, 0x0d, 0x0a, 0x1a, 0x0a];

/** Reads the first chunk, which the format requires to be the header: width and height begin it. */
function pngSize(bytes: Uint8Array): PictureSize | undefined {
  if (bytes.length < 24 || pngSignature.some((byte, at) => bytes[at] !== byte)) return undefined;
  const view = new DataView(bytes.buffer, bytes.byteOffset, bytes.byteLength);
  return { width: view.getUint32(16), height: view.getUint32(20) };
}

/** How many pixels the units of an SVG have (CSS Values and Units, "Absolute lengths"). */
const pixelsOf: Readonly<Record<string, number>> = {
  "": 1,
  px: 1,
  pt: 96 / 72,
  pc: 16,
  in: 96,
  cm: 96 / 2.54,
  mm: 96 / 25.4,
};

function svgSize(text: string): PictureSize | undefined {
  const [tag = ""] = /<svg\b(?:[^>"']|"[^"]*"|'[^']*')*>/.exec(text) ?? [];
  const width = pixels(attribute(tag, "width"));
  const height = pixels(attribute(tag, "height"));
  if (width !== undefined && height !== undefined) return { width, height };
  const [, , wide, high] = (attribute(tag, "viewBox") ?? "")
    .trim()
    .split(/[\s,]+/)
    .map(Number);
  if (wide === undefined || high === undefined || !(wide > 0 && high > 0)) return undefined;
  return { width: Math.round(wide), height: Math.round(high) };
}

function attribute(tag: string, name: string): string | undefined {
  const found = new RegExp(`\\s${name}\\s*=\\s*(?:"([^"]*)"|'([^']*)')`).exec(tag);
  return found?.[1] ?? found?.[2];
}

function pixels(length: string | undefined): number | undefined {
  const [, number, unit = ""] =
    /^\s*(\d*\.?\d+(?:e[+-]?\d+)?)([a-z]*)\s*$/i.exec(length ?? "") ?? [];
  const factor = pixelsOf[unit.toLowerCase()];
  const size = factor === undefined ? 0 : Math.round(Number(number) * factor);
  return size > 0 ? size : undefined;
}
