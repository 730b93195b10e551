import { createHash } from "node:crypto";

const base36 = "0123456789abcdefghijklmnopqrstuvwxyz";
const base64 = `${base36}ABCDEFGHIJKLMNOPQRSTUVWXYZ_-`;

/** Returns a source of random text, from a fixed seed. */
export function createRandomText(seed: string) {
  let count = 0;
  return (length: number, alphabet = base36) =>
    [...createHash("sha512").update(`${seed} ${count++}`).digest().subarray(0, length)]
      .map((byte) => alphabet[byte % alphabet.length])
      .join("");
}

type RandomText = ReturnType<typeof createRandomText>;

const hex = (random: RandomText, length: number) => random(length, base36.slice(0, 16));

/** Generators with the formats of common ids. The constants stand for their times, counters and fingerprints. */
export const keyFormats = {
  cuid: (random) => `cmjld2cj${random(1)}000${random(1)}qzrm${random(8)}`,
  cuid2: (random) => random(24),
  "Nano ID": (random) => random(21, base64),
  ULID: (random) => `01ARZ3NDE${random(17).toUpperCase()}`,
  UUIDv7: (random) =>
    `0190a1b2-c${hex(random, 3)}-7${hex(random, 3)}-a${hex(random, 3)}-${hex(random, 12)}`,
  hexadecimal: (random) => hex(random, 32),
  labelled: (random) => `api_key_${random(16)}`,
} satisfies Record<string, (random: RandomText) => string>;
