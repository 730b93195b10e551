import { randomBytes } from "node:crypto";

const suffix = randomBytes(8).toString("hex");

/**
 * Returns the name for a savepoint that is open while a callback runs. The callback may give its own savepoints any name,
 * and one with the same name would hide this one.
 */
export function nameSavepoint(purpose: string): string {
  return `yichus_${purpose}_${suffix}`;
}
