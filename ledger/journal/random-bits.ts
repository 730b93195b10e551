/** Filled in bulk, because a system call costs more than generating hundreds of bytes. */
const pool = new Uint8Array(4096);
let taken = pool.length;

/** Returns `count` cryptographically random bits. */
export function randomBits(count: number): bigint {
  const length = Math.ceil(count / 8);
  if (taken + length > pool.length) {
    crypto.getRandomValues(pool);
    taken = 0;
  }
  const bytes = pool.subarray(taken, taken + length);
  taken += length;
  const all = bytes.reduce((sum, byte) => (sum << 8n) | BigInt(byte), 0n);
  return all >> BigInt(length * 8 - count);
}
