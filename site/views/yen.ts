import { formatThousands } from "@receipts/formats/text/thousands.ts";

/** Formats an amount without decimals, in groups of three digits, with its sign: `+54,000`, `−1,800`, `0`. */
export function formatSignedYen(amount: bigint): string {
  if (amount === 0n) return "0";
  return amount < 0n ? `\u2212${formatThousands(-amount)}` : `+${formatThousands(amount)}`;
}
