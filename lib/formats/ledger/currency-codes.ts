/**
 * The active currencies of ISO 4217 (list one, as of 1 January 2026), by their number of decimals. The list is
 * hard-coded on purpose. `Intl` follows common usage rather than the standard: it gives 0 for HUF, IDR and IQD, where
 * the standard gives 2, 2 and 3. It also changes with the runtime, so the same stored amount could mean something else
 * on another machine. Metals, bond units and testing codes have no decimals in the standard, and are not supported.
 */
const CODES_BY_EXPONENT: ReadonlyMap<bigint, string> = new Map([
  [0n, "BIF CLP DJF GNF ISK JPY KMF KRW PYG RWF UGX UYI VND VUV XAF XOF XPF"],
  [
    2n,
    `AED AFN ALL AMD AOA ARS AUD AWG AZN BAM BBD BDT BMD BND BOB BOV BRL BSD BTN BWP BYN BZD CAD CDF
     CHE CHF CHW CNY COP COU CRC CUP CVE CZK DKK DOP DZD EGP ERN ETB EUR FJD FKP GBP GEL GHS GIP GMD
     GTQ GYD HKD HNL HTG HUF IDR ILS INR IRR JMD KES KGS KHR KPW KYD KZT LAK LBP LKR LRD LSL MAD MDL
     MGA MKD MMK MNT MOP MRU MUR MVR MWK MXN MXV MYR MZN NAD NGN NIO NOK NPR NZD PAB PEN PGK PHP PKR
     PLN QAR RON RSD RUB SAR SBD SCR SDG SEK SGD SHP SLE SOS SRD SSP STN SVC SYP SZL THB TJS TMT TOP
     TRY TTD TWD TZS UAH USD USN UYU UZS VED VES WST XAD XCD XCG YER ZAR ZMW ZWG`,
  ],
  [3n, "BHD IQD JOD KWD LYD OMR TND"],
  [4n, "CLF UYW"],
]);

/**
 * The currencies that ISO 4217 has withdrawn since the introduction of the euro (list three), by month of withdrawal.
 * Past expenses in them remain valid.
 */
const FORMER_BY_WITHDRAWAL_MONTH: readonly (readonly [month: string, codes: string])[] = [
  ["2001-01", "BYB"],
  ["2002-03", "ATS BEF DEM ESP FIM FRF GRD IEP ITL LUF NLG PTE"],
  ["2002-11", "TPE"],
  ["2003-01", "AFA"],
  ["2003-07", "ADP YUM"],
  ["2003-11", "BGL"],
  ["2003-12", "SRG"],
  ["2004-01", "RUR"],
  ["2004-12", "MGF"],
  ["2005-06", "ROL"],
  ["2005-12", "AZM TRL"],
  ["2006-06", "MZM"],
  ["2006-09", "ZWN"],
  ["2006-10", "CSD"],
  ["2007-01", "SIT"],
  ["2007-07", "SDD"],
  ["2008-01", "CYP GHC MTL VEB"],
  ["2008-08", "ZWD"],
  ["2009-01", "SKK TMM"],
  ["2009-06", "ZWR"],
  ["2011-01", "EEK"],
  ["2012-12", "ZMK"],
  ["2014-01", "LVL"],
  ["2014-12", "LTL"],
  ["2017-01", "BYR"],
  ["2017-12", "MRO STD"],
  ["2018-08", "VEF"],
  ["2021-06", "CUC"],
  ["2023-01", "HRK"],
  ["2023-12", "SLL"],
  ["2024-09", "ZWL"],
  ["2025-03", "ANG"],
  ["2026-01", "BGN"],
];

/** The former currencies without decimals. All others have two. */
const FORMER_WITHOUT_DECIMALS = new Set(
  "ADP BEF BYB BYR ESP GRD ITL LUF MGF PTE ROL TPE TRL".split(" "),
);

export const WITHDRAWAL_MONTHS: ReadonlyMap<string, string> = new Map(
  FORMER_BY_WITHDRAWAL_MONTH.flatMap(([month, codes]) =>
    codes.split(" ").map((code): [string, string] => [code, month]),
  ),
);

export const EXPONENTS: ReadonlyMap<string, bigint> = new Map(
  [...CODES_BY_EXPONENT].flatMap(([exponent, codes]) =>
    codes.split(/\s+/).map((code): [string, bigint] => [code, exponent]),
  ),
);

/** Returns the decimals of a current or former currency (JPY 0, INR 2, KWD 3), or undefined for an unknown code. */
export function getCurrencyExponent(currency: string): bigint | undefined {
  const exponent = EXPONENTS.get(currency);
  if (exponent !== undefined || !WITHDRAWAL_MONTHS.has(currency)) return exponent;
  return FORMER_WITHOUT_DECIMALS.has(currency) ? 0n : 2n;
}
