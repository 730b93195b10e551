/** Returns the milliseconds since the Unix epoch. */
export type Clock = () => number;

/** Returns `count` uniformly random bits. */
export type RandomBits = (count: number) => bigint;

/**
 * Creates a generator of version 7 UUIDs (RFC 9562, 5.7). The clock and random bits are injected, so that a replay
 * produces the same ids. Each id is greater than the previous one, even within a millisecond or when the clock steps
 * back: the twelve bits after the time count up from a random start (6.2, method 1), and overflow into the next
 * millisecond.
 */
export function createUuidv7Generator(clock: Clock, random: RandomBits): () => string {
  let last = -1n;
  return () => {
    const start = (BigInt(clock()) << 12n) | random(11);
    last = start > last ? start : last + 1n;
    return formatUuid(last >> 12n, last & 0xfffn, random(62));
  };
}

function formatUuid(milliseconds: bigint, counter: bigint, rest: bigint): string {
  const bits = (milliseconds << 80n) | (0x7n << 76n) | (counter << 64n) | (0b10n << 62n) | rest;
  const hex = bits.toString(16).padStart(32, "0");
  return [
    hex.slice(0, 8),
    hex.slice(8, 12),
    hex.slice(12, 16),
    hex.slice(16, 20),
    hex.slice(20),
  ].join("-");
}

const MASK_64 = 0xffff_ffff_ffff_ffffn;

/**
 * Returns a seeded generator: SplitMix64 (Steele, Lea, Flood, "Fast Splittable Pseudorandom Number Generators", 2014),
 * started at the FNV-1a hash of the seed's UTF-8 bytes. Use it for reproducible runs, and never for ids that must be
 * unguessable.
 */
export function seededBits(seed: string): RandomBits {
  let state = 0xcbf2_9ce4_8422_2325n;
  for (const byte of new TextEncoder().encode(seed)) {
    state = ((state ^ BigInt(byte)) * 0x100_0000_01b3n) & MASK_64;
  }
  return (count) => {
    if (count > 64) throw new RangeError(`${count} bits requested from a 64-bit generator`);
    state = (state + 0x9e37_79b9_7f4a_7c15n) & MASK_64;
    let mixed = ((state ^ (state >> 30n)) * 0xbf58_476d_1ce4_e5b9n) & MASK_64;
    mixed = ((mixed ^ (mixed >> 27n)) * 0x94d0_49bb_1331_11ebn) & MASK_64;
    return (mixed ^ (mixed >> 31n)) >> BigInt(64 - count);
  };
}
