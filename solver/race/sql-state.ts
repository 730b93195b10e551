import { isFromServer } from "./run/session.ts";

/** The properties in which Drizzle, Prisma, Sequelize, TypeORM and Objection keep the driver's error. */
const wrappers = ["cause", "meta", "driverAdapterError", "original", "driverError", "nativeError"];

const depthMax = 6;

/** Returns the SQLSTATE of a database error, also of one that a library or the application has wrapped. */
export function sqlStateOf(error: unknown, depth = 0): string | undefined {
  if (typeof error !== "object" || error === null || depth > depthMax) return undefined;
  // Prisma's adapter copies the code and drops the error.
  const code: unknown = isFromServer(error) ? error.code : Reflect.get(error, "originalCode");
  if (typeof code === "string" && isSqlState(code)) return code;
  return wrappers
    .map((key) => sqlStateOf(Reflect.get(error, key), depth + 1))
    .find((found) => found !== undefined);
}

/** Returns whether a text has the form of a SQLSTATE. */
export function isSqlState(text: string): boolean {
  return /^[0-9A-Z]{5}$/.test(text);
}
