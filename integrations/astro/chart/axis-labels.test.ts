import { expect, test } from "vitest";
import { formatTick } from "./axis-labels.ts";

test.for<[number, Intl.NumberFormatOptions, string]>([
  [-2e-9, {}, "−2e−9"],
  [-6, { style: "currency", currency: "USD" }, "−$6"],
  [-6, { style: "unit", unit: "mile-scandinavian", unitDisplay: "long" }, "−6 miles-scandinavian"],
])(
  "the tick %d with the format %j has a minus only for its signs: %s",
  ([value, format, label]) => {
    expect(formatTick(value, format)).toBe(label);
  },
);
