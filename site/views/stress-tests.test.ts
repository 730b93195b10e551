import { expect, test } from "vitest";
import { stressTestMessages } from "../i18n/en/stress-tests.ts";
import { describeStressTests } from "./stress-tests.ts";

const unharmed = { failed: 0, unheard: 0, untimely: 0, lost: 0, doubled: 0, verify: 0, rebuild: 0 };
const injected = { stop: 1000, disk: 200, clock: 30, post: 4 };
const tests = {
  fuzz: {
    version: "1.1.0",
    seed: 1,
    readers: [
      { name: "parser", taken: 1, refused: 9, slowestMs: 1, failure: null },
      { name: "sheet import", taken: 2, refused: 3, slowestMs: 1, failure: "a crash" },
    ],
  },
  faults: {
    version: "1.2.0",
    server: "PostgreSQL",
    faults: Object.entries(injected).map(([fault, struck]) => ({
      ...unharmed,
      fault,
      struck,
      groups: 5,
      events: 9,
      failing: 0,
    })),
  },
  mutation: [
    {
      kernel: "money",
      version: "1.3.0",
      lines: 378,
      faults: 50,
      killed: 43,
      endless: 1,
      survived: 6,
    },
  ],
  outdated: ["money"],
};

test("each count names its version and what it covers, and clock jumps and redeliveries are not failures", () => {
  expect(describeStressTests(tests, stressTestMessages.en)).toEqual({
    fuzz: [
      "In version 1.1.0, 2 parsers read 15 damaged inputs, and 1 of the parsers failed.",
      "They were: parser; sheet import.",
    ],
    faults: [
      "In version 1.2.0, 20 simulated groups used the ledger during 1,200 failures of a client, a connection, the server or the disk, 30 clock jumps, and 4 repeated or early deliveries. Of these groups, 0 failed.",
    ],
    mutation: [
      "The tests missed 6 of 50 small changes to these modules: money (378 lines in version 1.3.0).",
      "Sources or tests have changed since these counts were measured: money.",
      "Not measured yet: postings, verify, escrow, search, certificate, manifest comparison.",
    ],
  });
});

test.for(["fuzz", "faults", "mutation"] as const)(
  "the Japanese sentences on %s have the same numbers",
  (kind) => {
    const [english, japanese] = [stressTestMessages.en, stressTestMessages.ja].map((messages) =>
      describeStressTests(tests, messages)
        [kind].join(" ")
        .match(/\d+(?:[.,]\d+)*/g)
        ?.toSorted(),
    );
    expect(japanese).toEqual(english);
  },
);
