import type { Part } from "../harness/part.ts";
import { batchPart } from "./batch.ts";
import { contestedPart } from "./contested.ts";
import { millionPart } from "./million.ts";
import { postgresParts } from "./postgres.ts";
import { searchPart } from "./search.ts";

/** What an admission costs, from the batch's text to the result's. */
export const parts: readonly Part[] = [
  batchPart,
  searchPart,
  contestedPart,
  millionPart,
  ...postgresParts,
];
