/** The reason why an amount could not be parsed, converted or split. All numbers are integer minor units. */
export type MoneyProblem =
  | { readonly code: "unknown_currency"; readonly currency: string }
  /** The currency was withdrawn from circulation before the date of the entry. `ended` is the month of the withdrawal. */
  | { readonly code: "former_currency"; readonly currency: string; readonly ended: string }
  | {
      readonly code: "too_many_decimals";
      readonly text: string;
      readonly currency: string;
      readonly exponent: bigint;
    }
  | { readonly code: "out_of_range"; readonly value: bigint; readonly currency: string }
  | { readonly code: "malformed_rate"; readonly rate: string }
  /** An exchange needs two different currencies. */
  | { readonly code: "same_currency"; readonly currency: string }
  /** The amount is worth less than half of the smallest unit of the other currency. */
  | {
      readonly code: "worth_nothing";
      readonly minor: bigint;
      readonly currency: string;
      readonly into: string;
      readonly rate: string;
    }
  // The total is zero.
  | { readonly code: "nothing_to_share" }
  // The split has no members.
  | { readonly code: "nobody_to_share" }
  | { readonly code: "member_twice"; readonly member: string }
  | { readonly code: "negative_weight"; readonly member: string; readonly weight: bigint }
  // All weights are zero.
  | { readonly code: "no_weight" }
  | { readonly code: "malformed_percent"; readonly member: string; readonly percent: string }
  | { readonly code: "percent_sum"; readonly sum: string; readonly difference: string }
  /** The shares or the payments do not add up to the total. `difference` is `sum` − `total`. */
  | {
      readonly code: "exact_sum" | "payer_sum";
      readonly sum: bigint;
      readonly total: bigint;
      readonly difference: bigint;
    }
  /** A member's amount has the opposite sign to the total. The signs must match for both expenses and refunds. */
  | {
      readonly code: "wrong_sign";
      readonly member: string;
      readonly amount: bigint;
      readonly total: bigint;
    };
