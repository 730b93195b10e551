import { readFileSync, writeFileSync } from "node:fs";
import { expect, test } from "vitest";
import { readMigrationHistory } from "../store/migrate.ts";
import { useConnections } from "../testing/connections.testing.ts";
import { writeAtRandom } from "../testing/write-history/random-writes.testing.ts";
import { writeRareCases } from "../testing/write-history/rare-writes.testing.ts";
import {
  describeOutboxOrder,
  describeTables,
} from "../testing/write-history/stored-rows.testing.ts";
import { createWriter } from "../testing/write-history/writer.testing.ts";

// Compares the results and rows of a seeded history with a saved transcript, so that a change of the statements cannot
// change them unnoticed. If a change is intended, UPDATE_CASES=1 rewrites the transcript.

const transcriptFile = "ledger/testing/write-history/transcript.txt";
const shouldUpdate = process.env["UPDATE_CASES"] === "1" && process.env["CI"] === undefined;
const { connect, hasPooler } = await useConnections();

test.for([
  ["direct", "the newest schema"],
  ["pooled", "the newest schema"],
  ["joined", "the newest schema"],
  ["embedded", "the newest schema"],
  ["direct", "schema 0017"],
] as const)(
  "a history of writes gives the saved results and rows, on a %s connection with %s",
  async ([kind, schema], { skip }) => {
    if (kind === "pooled" && !hasPooler) skip();
    const isNewest = schema === "the newest schema";
    const database = await connect(kind, isNewest ? {} : { schema: 17 });
    const writer = createWriter(database);
    await writeRareCases(writer);
    await writeAtRandom(writer, "a", 150);
    const lines = [...writer.lines, ...(await describeTables(database))];
    if (isNewest) lines.push(await describeOutboxOrder(database));
    else expect(await database.transaction("owner", readMigrationHistory)).toHaveLength(17);
    if (shouldUpdate && kind === "direct" && isNewest)
      writeFileSync(transcriptFile, `${lines.join("\n")}\n`);
    const saved = readFileSync(transcriptFile, "utf8").trimEnd().split("\n");
    expect(lines).toEqual(isNewest ? saved : saved.slice(0, -1));
  },
);
