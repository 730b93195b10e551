import { formatThousands } from "@receipts/formats/text/thousands.ts";
import { formatSignedYen } from "./yen.ts";

/** A posting in yen. The amount is a string, so that a page can store it as JSON. */
export type YenPosting = { readonly member: string; readonly minor: string };

/** Returns a member's balance, and the addition that gives it: `−16,000 + 1,200 = −14,800`. */
export function sumPostings(
  postings: readonly YenPosting[],
  member: string,
): { readonly balance: bigint; readonly addition: string } {
  const amounts = postings.filter((it) => it.member === member).map(({ minor }) => BigInt(minor));
  const balance = amounts.reduce((sum, amount) => sum + amount, 0n);
  const [first = 0n, ...rest] = amounts;
  const terms = rest.map((amount) =>
    amount < 0n ? `\u2212 ${formatThousands(-amount)}` : `+ ${formatThousands(amount)}`,
  );
  return {
    balance,
    addition: [formatSignedYen(first), ...terms, "=", formatSignedYen(balance)].join(" "),
  };
}
