/**
 * A buffer of random bytes. It is filled in bulk, because one system call costs more than generating hundreds of
 * bytes.
 */
const pool = new Uint8Array(4096);
let offset = pool.length;

/** Returns `count` cryptographically random bits. */
export function randomBits(count: number): bigint {
  const length = Math.ceil(count / 8);
  if (offset + length > pool.length) {
    crypto.getRandomValues(pool);
    offset = 0;
  }
  const bytes = pool.subarray(offset, offset + length);
  offset += length;
  const value = bytes.reduce((sum, byte) => (sum << 8n) | BigInt(byte), 0n);
  return value >> BigInt(length * 8 - count);
}
