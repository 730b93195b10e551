import { toMinor } from "@receipts/formats/ledger/minor.ts";
import { describe, expect, test } from "vitest";
import { formatAmount } from "./amount.ts";
import { convertAmount } from "./convert.ts";
import {
  findWithdrawalBefore,
  getCurrencyExponent,
  listCurrencies,
  listFormerCurrencies,
} from "./currency.ts";

describe("currency exponents", () => {
  test.each([
    ["JPY", 0n],
    ["INR", 2n],
    ["KWD", 3n],
    ["UYW", 4n],
    // `Intl` reports 0 decimals for these currencies, unlike ISO 4217.
    ["HUF", 2n],
    ["IDR", 2n],
    ["IQD", 3n],
    ["XAU", undefined],
    ["jpy", undefined],
  ] as const)("%s -> %s", (code, exponent) => expect(getCurrencyExponent(code)).toBe(exponent));

  test("there are 165 current currencies, with unique, sorted three-letter codes", () => {
    const codes = listCurrencies().map(({ code }) => code);
    expect(codes).toHaveLength(165);
    expect(new Set(codes).size).toBe(165);
    expect(codes).toEqual([...codes].sort());
    for (const code of codes) expect(code).toMatch(/^[A-Z]{3}$/);
  });
});

describe("former currencies", () => {
  test.each([
    ["HRK", "2022-12-31", 2n, undefined],
    ["HRK", "2023-01-14", 2n, undefined],
    ["HRK", "2023-02-01", 2n, "2023-01"],
    ["BGN", "2025-08-01", 2n, undefined],
    ["BGN", "2026-02-01", 2n, "2026-01"],
    ["ITL", "2001-06-01", 0n, undefined],
    ["EUR", "2026-02-01", 2n, undefined],
  ] as const)(
    "%s on %s has %s decimals, and findWithdrawalBefore returns %s",
    (code, day, exponent, withdrawalMonth) => {
      expect(getCurrencyExponent(code)).toBe(exponent);
      expect(findWithdrawalBefore(day, code)).toBe(withdrawalMonth);
    },
  );

  test("no former currency is also a current one", () => {
    const codes = [...listCurrencies(), ...listFormerCurrencies()].map(({ code }) => code);
    expect(new Set(codes).size).toBe(codes.length);
  });
});

describe("parse and format", () => {
  // Each case is the input text, the currency, and the expected minor units or problem code.

  test.each([
    [116000n, "INR", "1,160.00"],
    [0n, "INR", "0.00"],
    [-5n, "EUR", "-0.05"],
    [-100000n, "EUR", "-1,000.00"],
    [123n, "JPY", "123"],
    [1234567n, "JPY", "1,234,567"],
    [1n, "KWD", "0.001"],
    [9223372036854775807n, "CLF", "922,337,203,685,477.5807"],
  ] as const)("%s %s is formatted as %s", (minor, currency, text) => {
    expect(formatAmount(minor, currency)).toBe(text);
  });

  test("formatAmount throws for an unknown currency", () => {
    expect(() => formatAmount(1n, "ABC")).toThrow("ABC is not an ISO 4217 currency");
  });
});

describe("convert", () => {
  test.each([
    ["2000 JPY to INR at 0.58", 116000n],
    ["116000 INR to JPY at 1.724137931", 2000n],
    ["100 KWD to JPY at 487.5", 49n],
    ["1 JPY to KWD at 0.002", 2n],
    // Half a minor unit goes to the even neighbour.
    ["1 EUR to JPY at 50", 0n],
    ["3 EUR to JPY at 50", 2n],
    ["-3 EUR to JPY at 50", -2n],
    ["5 EUR to JPY at 50", 2n],
    ["1 EUR to ABC at 1", "unknown_currency"],
    ["1 ABC to EUR at 1", "unknown_currency"],
    ["1 EUR to USD at 0", "malformed_rate"],
    ["1 EUR to USD at -1", "malformed_rate"],
    ["1 EUR to USD at 1,1", "malformed_rate"],
    ["9223372036854775807 JPY to INR at 0.58", "out_of_range"],
  ] as const)("converting minor units: %s gives %s", (text, expected) => {
    const [minor = "", currency = "", , to = "", , rate = ""] = text.split(" ");
    const converted = convertAmount({ currency, minor: toMinor(BigInt(minor)) }, to, rate);
    expect(converted.ok ? converted.value.minor : converted.error.code).toBe(expected);
  });

  test.each([
    ["half_even", [0n, 2n, 2n, 4n, 4n, 1n, 1n]],
    ["half_away_from_zero", [1n, 2n, 3n, 4n, 5n, 1n, 1n]],
    ["toward_zero", [0n, 1n, 2n, 3n, 4n, 0n, 1n]],
    ["away_from_zero", [1n, 2n, 3n, 4n, 5n, 1n, 1n]],
  ] as const)(
    "the rounding mode %s rounds 0.5, 1.5, 2.5, 3.5, 4.5, 0.99 and 1 to %s",
    (rounding, expected) => {
      const rounded = [50n, 150n, 250n, 350n, 450n, 99n, 100n].map((cents) => {
        const euros = { currency: "EUR", minor: toMinor(cents) };
        const yen = convertAmount(euros, "JPY", "1", rounding);
        return yen.ok ? yen.value.minor : yen.error.code;
      });
      expect(rounded).toEqual(expected);
    },
  );
});
