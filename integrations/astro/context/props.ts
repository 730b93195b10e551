import { checkOptions, type OptionTable } from "@receipts/formats/options.ts";
import { failBuild } from "../reading/fail-build.ts";

/** Fails the build if a prop of a component is misspelled, and warns about other unknown props. */
export function checkProps<Props extends object>(
  { url, props }: { readonly url: URL; readonly props: Props },
  component: string,
  table: NoInfer<OptionTable<Props>>,
): void {
  // Astro itself passes these to a component in a named slot, or on a page with scoped styles.
  const ownProps = Object.entries(props).filter(([name]) => !/^(slot$|data-astro-)/.test(name));
  const problem = checkOptions(`<${component}>`, Object.fromEntries(ownProps) as Props, table);
  if (problem !== undefined) failBuild(decodeURI(url.pathname), problem.message);
}

export const numberFormatOptions: OptionTable<Intl.NumberFormatOptions> = {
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
