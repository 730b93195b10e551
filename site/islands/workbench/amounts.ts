import { parseIntegerInRange } from "./settings.ts";

// Reads and changes an amount in the text of a batch, and leaves every other byte as it is. That needs the layout of
// the sample and of generated batches, which have one transfer on each line.

export const amountRange = { min: 1, max: 150 } as const;

const amountPattern = /^( *\{ "id": "([^"\\\n]*)", [^{}\n]*\{[^{}\n]*"amount": ")(\d+)" \} \},?$/gm;

/** Returns a transfer's amount, or undefined if the slider cannot change it. */
export function findAmount(batch: string, id: string): number | undefined {
  const digits = [...batch.matchAll(amountPattern)].find((match) => match[2] === id)?.[3];
  return parseIntegerInRange(digits ?? "", amountRange);
}

export function replaceAmount(batch: string, id: string, amount: string): string {
  return batch.replace(amountPattern, (line, before, lineId, digits) =>
    lineId === id ? `${before}${amount}${line.slice(before.length + digits.length)}` : line,
  );
}
