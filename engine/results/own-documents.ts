import { readJsonAt } from "./json-records.ts";
import { readOnce } from "./read-once.ts";
import { UnreadableResultError } from "./result-text.ts";

/** Parses a file, as `readJsonAt` does, if it is JSON that has a document of yichus or evenly. */
export const readOwnDocument = readOnce((name, bytes): unknown => {
  // The search spares other files a second parse.
  if (!/"(?:yichus|evenly)\.[a-z-]+\/\d+"/.test(new TextDecoder().decode(bytes))) return undefined;
  try {
    return readJsonAt(name, bytes, "");
  } catch (error) {
    if (error instanceof UnreadableResultError) return undefined;
    throw error;
  }
});
