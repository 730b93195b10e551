import { provided as ours } from "./scripts/programs/provided.ts";

/** The programs and servers that `npx --no -- receipts` provides to this repository's runs. */
export const provided = ours;
