import { en } from "./live-words-en.ts";
import { ja } from "./live-words-ja.ts";

export const liveLedgerMessages = { en, ja };
