/** Formats an integer with thousands separators. */
export function formatThousands(amount: bigint): string {
  return String(amount).replace(/\B(?=(?:\d{3})+$)/g, ",");
}
