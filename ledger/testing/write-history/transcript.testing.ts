import { readFileSync, writeFileSync } from "node:fs";
import type { Database } from "../../store/database.ts";
import { writeAtRandom } from "./random-writes.testing.ts";
import { writeRareCases } from "./rare-writes.testing.ts";
import { describeOutboxOrder, describeTables } from "./stored-rows.testing.ts";
import { createWriter } from "./writer.testing.ts";

const transcriptFile = "ledger/testing/write-history/transcript.txt";

/** Writes the seeded history, and describes its results and rows. */
export async function writeHistory(database: Database): Promise<readonly string[]> {
  const writer = createWriter(database);
  await writeRareCases(writer);
  await writeAtRandom(writer, "a", 150);
  return [
    ...writer.lines,
    ...(await describeTables(database)),
    await describeOutboxOrder(database),
  ];
}

/** Reads the lines that `writeHistory` must return. */
export function readTranscript(): readonly string[] {
  return readFileSync(transcriptFile, "utf8").trimEnd().split("\n");
}

/** Replaces the saved transcript. */
export function saveTranscript(lines: readonly string[]): void {
  writeFileSync(transcriptFile, `${lines.join("\n")}\n`);
}
