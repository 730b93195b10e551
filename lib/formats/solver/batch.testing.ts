import { type BatchOperation, type DecodedBatch, readBatch } from "./batch.ts";

/** Parses a batch. If anything in it is invalid, the whole batch is rejected with the first problem. */
export function decodeBatch(text: string): DecodedBatch {
  const operations: BatchOperation[] = [];
  const problem = readBatch(text, (operation) => operations.push(operation));
  return problem === undefined ? { ok: true, value: operations } : { ok: false, error: problem };
}
