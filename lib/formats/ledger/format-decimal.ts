// This module does not import Zod, which would triple the size of the views that a browser draws.

/**
 * Formats minor units with exactly `exponent` decimals, independent of locale: 116000 with exponent 2 is
 * `1160.00`.
 */
export function formatDecimal(minor: bigint, exponent: bigint): string {
  const unit = 10n ** exponent;
  const magnitude = minor < 0n ? -minor : minor;
  const sign = minor < 0n ? "-" : "";
  const integer = `${sign}${magnitude / unit}`;
  // Adding `unit` and then dropping the leading 1 pads the fraction with zeros.
  return exponent === 0n ? integer : `${integer}.${String(unit + (magnitude % unit)).slice(1)}`;
}
