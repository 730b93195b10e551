// Drivers such as JDBC switch to the binary format once a statement has run a few times. A value must decode to the
// same text in both formats, or it would appear to differ between runs. The binary layouts are those of the server's
// `…_send` functions.

/** PostgreSQL counts days and microseconds from 2000-01-01. */
const epochMs = Date.UTC(2000, 0, 1);

const decodeText = (bytes: Buffer) => bytes.toString();

/** The binary decoders, by type oid. */
const decoders: Readonly<Record<number, (bytes: Buffer) => string>> = {
  16: (bytes) => (bytes[0] === 0 ? "f" : "t"),
  19: decodeText,
  20: (bytes) => String(bytes.readBigInt64BE()),
  21: (bytes) => String(bytes.readInt16BE()),
  23: (bytes) => String(bytes.readInt32BE()),
  25: decodeText,
  26: (bytes) => String(bytes.readUInt32BE()),
  114: decodeText,
  700: (bytes) => formatShortestFloat(bytes.readFloatBE()),
  701: (bytes) => String(bytes.readDoubleBE()),
  1042: decodeText,
  1043: decodeText,
  1082: (bytes) => new Date(epochMs + bytes.readInt32BE() * 86_400_000).toISOString().slice(0, 10),
  1114: decodeTimestamp,
  1184: (bytes) => `${decodeTimestamp(bytes)}+00`,
  1700: decodeNumeric,
  2950: (bytes) => bytes.toString("hex").replace(/^(.{8})(.{4})(.{4})(.{4})/, "$1-$2-$3-$4-"),
  3802: (bytes) => bytes.toString("utf8", 1),
};

/**
 * Returns the values of a message in the server's text format. `formats` holds one format code per value, a single
 * code for all values, or no code if all are text. A binary value whose type has no decoder, or that is outside
 * JavaScript's range, is shown in hexadecimal.
 */
export function decodeValues(
  values: readonly (Buffer | null)[],
  formats: readonly number[],
  types: readonly number[],
): (string | null)[] {
  return values.map((bytes, index) => {
    if (bytes === null) return null;
    const isBinary = formats[formats.length === 1 ? 0 : index] === 1;
    return isBinary ? decodeBinary(bytes, types[index] ?? 0) : bytes.toString();
  });
}

function decodeBinary(bytes: Buffer, type: number): string {
  try {
    const text = decoders[type]?.(bytes);
    if (text !== undefined) return text;
  } catch (error) {
    if (!(error instanceof RangeError)) throw error;
  }
  return `\\x${bytes.toString("hex")}`;
}

function formatShortestFloat(value: number): string {
  for (let digits = 1; digits < 9; digits += 1) {
    const rounded = Number(value.toPrecision(digits));
    if (Math.fround(rounded) === value) return String(rounded);
  }
  return String(Number(value.toPrecision(9)));
}

function decodeTimestamp(bytes: Buffer): string {
  const micros = bytes.readBigInt64BE();
  const fraction = ((micros % 1_000_000n) + 1_000_000n) % 1_000_000n;
  const isoText = new Date(epochMs + Number((micros - fraction) / 1000n)).toISOString();
  const decimals = `.${String(fraction).padStart(6, "0")}`.replace(/\.?0*$/, "");
  return `${isoText.slice(0, 10)} ${isoText.slice(11, 19)}${decimals}`;
}

/** Decodes a binary `numeric`. Its digits are in base 10,000, and `weight` is the exponent of the first digit. */
function decodeNumeric(bytes: Buffer): string {
  const [count, weight] = [bytes.readInt16BE(0), bytes.readInt16BE(2)];
  const [sign, scale] = [bytes.readUInt16BE(4), bytes.readInt16BE(6)];
  if (sign > 0x4000) return { 53248: "Infinity", 61440: "-Infinity" }[sign] ?? "NaN";
  const readDigits = (from: number, length: number) =>
    Array.from({ length }, (_, offset) => {
      const index = from + offset;
      return String(index >= 0 && index < count ? bytes.readInt16BE(8 + 2 * index) : 0).padStart(
        4,
        "0",
      );
    }).join("");
  const integerPart = readDigits(0, Math.max(0, weight + 1)).replace(/^0+/, "") || "0";
  const fraction = readDigits(weight + 1, Math.ceil(scale / 4)).slice(0, scale);
  return `${sign === 0 ? "" : "-"}${integerPart}${scale > 0 ? `.${fraction}` : ""}`;
}
