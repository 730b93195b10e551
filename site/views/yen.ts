/** Formats an amount without decimals, in groups of three digits, with its sign: `+54,000`, `−1,800`, `0`. */
export function signedYen(amount: bigint): string {
  if (amount === 0n) return "0";
  return amount < 0n ? `\u2212${grouped(-amount)}` : `+${grouped(amount)}`;
}

/** Formats a whole number in groups of three digits. */
export function grouped(amount: bigint): string {
  return String(amount).replace(/\B(?=(?:\d{3})+$)/g, ",");
}
