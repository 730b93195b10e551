import type { OptionTable } from "@receipts/formats/options.ts";
import type { NumberFormat } from "receipts/results/figure-format.ts";

/** The range of the SI prefixes. A larger scale is probably a factor, such as 1000, and fails the build. */
const scaleMax = 30;

export const numberFormatOptions: OptionTable<NumberFormat> = {
  scale: (value) =>
    value === undefined ||
    (Number.isInteger(value) && Math.abs(Number(value)) <= scaleMax) ||
    `an exponent from -${scaleMax} to ${scaleMax}, such as 3 to multiply by 1000`,
  localeMatcher: true,
  numberingSystem: true,
  style: true,
  currency: true,
  currencyDisplay: true,
  currencySign: true,
  unit: true,
  unitDisplay: true,
  notation: true,
  compactDisplay: true,
  signDisplay: true,
  useGrouping: true,
  minimumIntegerDigits: true,
  minimumFractionDigits: true,
  maximumFractionDigits: true,
  minimumSignificantDigits: true,
  maximumSignificantDigits: true,
  roundingMode: true,
  roundingPriority: true,
  roundingIncrement: true,
  trailingZeroDisplay: true,
};
