import { provided as ours } from "./scripts/programs/provided.ts";

/** What `npx --no -- receipts` gives to the runs of this repository. */
export const provided = ours;
