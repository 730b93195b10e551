import type { HeldValue } from "@receipts/formats/solver/interleaving.ts";

/** Formats a cell's value compactly. */
export function valueText(value: HeldValue["value"]): string {
  if (Array.isArray(value)) return `[${value.map(valueText).join(", ")}]`;
  if (typeof value === "string") return value;
  return JSON.stringify(value);
}
