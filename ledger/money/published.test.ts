import { readFileSync } from "node:fs";
import { createRequire } from "node:module";
import { expect, test } from "vitest";
import { listCurrencies } from "./currency.ts";

/**
 * Reads the list of active currencies (ISO 4217 "list one") from the currency-codes package, keeping the entries that
 * have a number of decimals.
 */
function readPublishedList(): {
  readonly date: string;
  readonly decimals: ReadonlyMap<string, bigint>;
} {
  const path = createRequire(import.meta.url).resolve("currency-codes/iso-4217-list-one.xml");
  const xml = readFileSync(path, "utf8");
  const entries = xml.matchAll(/<Ccy>([A-Z]{3})<\/Ccy>[\s\S]*?<CcyMnrUnts>([^<]+)<\/CcyMnrUnts>/g);
  return {
    date: /Pblshd="([^"]+)"/.exec(xml)?.[1] ?? "",
    decimals: new Map(
      [...entries].flatMap(([, code = "", digits = ""]): readonly [string, bigint][] =>
        /^\d$/.test(digits) ? [[code, BigInt(digits)]] : [],
      ),
    ),
  };
}

test("currency exponents match the published ISO 4217 list, apart from known additions and withdrawals", () => {
  const { date, decimals } = readPublishedList();
  const ourExponents = new Map(listCurrencies().map(({ code, exponent }) => [code, exponent]));
  const exponentMismatches = [...ourExponents].filter(([code, exponent]) => {
    return decimals.has(code) && decimals.get(code) !== exponent;
  });
  expect(exponentMismatches).toEqual([]);
  expect(decimals.size).toBeGreaterThan(160);
  // The standard's amendments between that list and ours: the Arab accounting dinar was added, the Caribbean guilder
  // replaced the Antillean guilder, the euro replaced the lev, and the convertible peso was withdrawn.
  expect({
    date,
    added: [...ourExponents.keys()].filter((code) => !decimals.has(code)).sort(),
    withdrawn: [...decimals.keys()].filter((code) => !ourExponents.has(code)).sort(),
  }).toEqual({ date: "2024-06-25", added: ["XAD", "XCG"], withdrawn: ["ANG", "BGN", "CUC"] });
});
