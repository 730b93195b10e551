import { expect, test } from "vitest";
import { createPage, createRate } from "../data/benchmark.testing.ts";
import { benchmarkMessages } from "../i18n/en/benchmark.ts";
import { listWorkloadCaveats } from "./benchmark-caveats.ts";

test.for(["en", "ja"] as const)(
  "the caveats in %s give the round-trip time only once it is measured",
  (language) => {
    const messages = benchmarkMessages[language];
    const { caveats } = messages.workloads;
    const roundTrip = createRate("admission/network-round-trip", 1.25, 0.125);
    expect(listWorkloadCaveats([], messages)).toEqual(caveats);
    expect(listWorkloadCaveats(createPage([roundTrip]).rows, messages)).toEqual([
      expect.stringMatching(/1\.25.*0\.125/),
      ...caveats,
    ]);
  },
);
