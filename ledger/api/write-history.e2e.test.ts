import { expect, test } from "vitest";
import { useConnections } from "../testing/connections.testing.ts";
import {
  readTranscript,
  saveTranscript,
  writeHistory,
} from "../testing/write-history/transcript.testing.ts";

// Compares the results and rows of a seeded history with a saved transcript, so that a change of the statements cannot
// change them unnoticed. If a change is intended, UPDATE_CASES=1 rewrites the transcript.

const shouldUpdate = process.env["UPDATE_CASES"] === "1" && process.env["CI"] === undefined;
const { connect } = await useConnections();

// `write-history.nightly.test.ts` has the other kinds of connection.
test.for(["direct", "joined"] as const)(
  "a history of writes gives the saved results and rows, on a %s connection",
  async (kind) => {
    const lines = await writeHistory(await connect(kind));
    if (shouldUpdate && kind === "direct") saveTranscript(lines);
    expect(lines).toEqual(readTranscript());
  },
);
