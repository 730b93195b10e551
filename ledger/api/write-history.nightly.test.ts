import { expect, test } from "vitest";
import { useConnections } from "../testing/connections.testing.ts";
import { readTranscript, writeHistory } from "../testing/write-history/transcript.testing.ts";

// In CI, `write-history.e2e.test.ts` writes the same history on other connections, and `write-statements.e2e.test.ts`
// writes on these.

const { connect, hasPooler } = await useConnections();

test.for(["pooled", "embedded"] as const)(
  "a history of writes gives the saved results and rows, on a %s connection",
  async (kind, { skip }) => {
    if (kind === "pooled" && !hasPooler) skip();
    expect(await writeHistory(await connect(kind))).toEqual(readTranscript());
  },
);
