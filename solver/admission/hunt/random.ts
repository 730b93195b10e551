/** A deterministic pseudorandom number generator. */
export type SeededRandom = {
  /** Returns an integer from 0 to `count - 1`. */
  readonly integerBelow: (count: number) => number;
};

/** Returns Marsaglia's xorshift with a Weyl sequence ("Xorshift RNGs", 2003), which works for any seed. */
export function createRandom(seed: number): SeededRandom {
  let state = seed >>> 0;
  let weyl = 0;
  const next = (): number => {
    weyl = (weyl + 0x9e3779b9) >>> 0;
    state ^= state << 13;
    state ^= state >>> 17;
    state ^= state << 5;
    const mixed = Math.imul((state + weyl) ^ ((state + weyl) >>> 16), 0x85ebca6b);
    return (mixed ^ (mixed >>> 13)) >>> 0;
  };
  return { integerBelow: (count) => Math.floor((next() / 2 ** 32) * count) };
}
