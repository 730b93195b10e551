import type { Split } from "@receipts/formats/ledger/events.ts";
import { toMinor } from "@receipts/formats/ledger/minor.ts";
import { describe, expect, test } from "vitest";
import { splitAmount, validatePayers } from "./split.ts";

/** The expense id. It affects only splits that rotate the leftover units among the members (`remainder: "in_turns"`). */
const EXPENSE = "01990000-0000-7000-8000-000000000001";

/** Splits a total and formats the result, such as `a 334, b 333`, or returns the problem code. */
function formatSplit(total: bigint, rule: Split): string {
  const result = splitAmount(total, rule, EXPENSE);
  if (!result.ok) return result.error.code;
  return result.value.map(({ member, amount }) => `${member} ${amount}`).join(", ");
}

/** Parses text such as `a=1 b=2` into entries. */
function parseEntries(
  text: string,
): readonly { readonly member: string; readonly value: string }[] {
  return text.split(" ").map((entry) => {
    const [member = "", value = ""] = entry.split("=");
    return { member, value };
  });
}

const parseAmounts = (text: string) =>
  parseEntries(text).map(({ member, value }) => ({ member, minor: toMinor(BigInt(value)) }));

describe("an equal split", () => {
  test.each([
    [1001n, "a b c", "a 334, b 334, c 333"],
    [1001n, "c a b", "a 334, b 334, c 333"],
    [500n, "a b c", "a 167, b 167, c 166"],
    [-100n, "a b c", "a -34, b -33, c -33"],
    [100n, "a b c", "a 34, b 33, c 33"],
    [1n, "a b c", "a 1, b 0, c 0"],
    [3000n, "a b c d e f g", "a 429, b 429, c 429, d 429, e 428, f 428, g 428"],
    [9223372036854775807n, "a b", "a 4611686018427387904, b 4611686018427387903"],
    [5n, "a", "a 5"],
    [0n, "a b", "nothing_to_share"],
    [5n, "a b a", "member_twice"],
  ] as const)("%s among %s -> %s", (total, among, expected) => {
    expect(formatSplit(total, { mode: "equal", among: among.split(" ") })).toBe(expected);
  });

  test("is rejected if it has no members", () => {
    expect(formatSplit(5n, { mode: "equal", among: [] })).toBe("nobody_to_share");
  });
});

describe("a split by shares", () => {
  test.each([
    [1001n, "a=1 b=1 c=1 d=0", "a 334, b 334, c 333, d 0"],
    [100n, "a=2 b=1", "a 67, b 33"],
    // The largest remainder wins, whatever its position: 100/401 of 5 is less than 101/401 of 5.
    [5n, "a=100 b=101 c=100 d=100", "a 1, b 2, c 1, d 1"],
    [5n, "a=100 b=100 c=101 d=100", "a 1, b 1, c 2, d 1"],
    [5n, "a=0 b=0", "no_weight"],
    [5n, "a=-1 b=2", "negative_weight"],
    [5n, "a=1 a=2", "member_twice"],
  ] as const)("%s by %s -> %s", (total, weights, expected) => {
    const shares = parseEntries(weights).map(({ member, value }) => ({
      member,
      weight: BigInt(value),
    }));
    expect(formatSplit(total, { mode: "shares", shares })).toBe(expected);
  });
});

describe("a split by percent", () => {
  test.each([
    [1000n, "a=33.3 b=33.3 c=33.4", "a 333, b 333, c 334"],
    [100n, "a=33.333333 b=33.333333 c=33.333334", "a 33, b 33, c 34"],
    [100n, "a=100 b=0", "a 100, b 0"],
    [100n, "a=50 b=49", "percent_sum"],
    [100n, "a=50 b=51", "percent_sum"],
    [100n, "a=50 b=50%", "malformed_percent"],
    [100n, "a=50 b=1050", "malformed_percent"],
  ] as const)("%s by %s -> %s", (total, text, expected) => {
    const percents = parseEntries(text).map(({ member, value }) => ({ member, percent: value }));
    expect(formatSplit(total, { mode: "percent", percents })).toBe(expected);
  });

  test.each([
    ["49", "99", "-1"],
    ["50.000001", "100.000001", "0.000001"],
    ["0.5", "50.5", "-49.5"],
  ])(
    "50 and %s percent are rejected, because they sum to %s, off by %s",
    (percent, sum, difference) => {
      const percents = [
        { member: "a", percent: "50" },
        { member: "b", percent },
      ];
      expect(splitAmount(100n, { mode: "percent", percents }, EXPENSE)).toEqual({
        ok: false,
        error: { code: "percent_sum", sum, difference },
      });
    },
  );
});

describe("an exact split", () => {
  test.each([
    [100n, "b=30 a=70", "a 70, b 30"],
    [-100n, "a=-70 b=-30", "a -70, b -30"],
    [100n, "a=70 b=31", "exact_sum"],
    [100n, "a=130 b=-30", "wrong_sign"],
    [100n, "a=50 a=50", "member_twice"],
    [1n, "a=1 b=0", "a 1, b 0"],
    [-100n, "a=-100 b=0", "a -100, b 0"],
    [1n, "a=2 b=-1", "wrong_sign"],
    [-1n, "a=-2 b=1", "wrong_sign"],
  ] as const)("%s as %s -> %s", (total, text, expected) => {
    expect(formatSplit(total, { mode: "exact", amounts: parseAmounts(text) })).toBe(expected);
  });

  test("reports the size and sign of the difference if the amounts do not sum to the total", () => {
    expect(
      splitAmount(100n, { mode: "exact", amounts: parseAmounts("a=70 b=31") }, EXPENSE),
    ).toEqual({
      ok: false,
      error: { code: "exact_sum", sum: 101n, total: 100n, difference: 1n },
    });
    expect(validatePayers(100n, parseAmounts("a=70 b=20"))).toEqual({
      ok: false,
      error: { code: "payer_sum", sum: 90n, total: 100n, difference: -10n },
    });
  });
});

describe("when several members are invalid, the reported problem names the first member", () => {
  test("with a negative weight", () => {
    const shares = ["a", "b", "c"].map((member, index) => ({
      member,
      weight: BigInt(1 - index * 2),
    }));
    expect(splitAmount(5n, { mode: "shares", shares }, EXPENSE)).toEqual({
      ok: false,
      error: { code: "negative_weight", member: "b", weight: -1n },
    });
  });

  test("with an amount of the wrong sign", () => {
    expect(validatePayers(10n, parseAmounts("a=20 b=-4 c=-6"))).toEqual({
      ok: false,
      error: { code: "wrong_sign", member: "b", amount: -4n, total: 10n },
    });
  });
});

test("validatePayers rejects a total of zero", () => {
  expect(validatePayers(0n, parseAmounts("a=0"))).toEqual({
    ok: false,
    error: { code: "nothing_to_share" },
  });
});

describe("a split with adjustments", () => {
  test.each([
    [100n, "a b c", "a=10", "a 40, b 30, c 30"],
    [100n, "a b c", "a=-10", "a 27, b 37, c 36"],
    [100n, "a b", "c=20", "a 40, b 40, c 20"],
    [100n, "a b", "a=100", "a 100, b 0"],
    [-100n, "a b", "a=-20", "a -60, b -40"],
    [100n, "a b", "a=150", "wrong_sign"],
    [100n, "a b", "a=10 a=10", "member_twice"],
    [100n, "a a", "b=10", "member_twice"],
  ] as const)("%s among %s with %s -> %s", (total, among, text, expected) => {
    const rule: Split = {
      mode: "adjustments",
      among: among.split(" "),
      adjustments: parseAmounts(text),
    };
    expect(formatSplit(total, rule)).toBe(expected);
  });
});
