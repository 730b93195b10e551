import { expect, test } from "vitest";
import { includesNightly, nightly } from "../support/nightly.ts";
import { fuzz } from "./subject.ts";
import { subjects } from "./subjects.ts";

// Fixed seeds give the same inputs on every machine. The nightly workflow tries new ones with `npm run fuzz`.
const seeds = [1986, ...nightly(715_070_056)];
const share = includesNightly ? 1 : 1 / 3;

test.each(subjects)(
  "$name: every fuzzed input gives a complete result or one clear error",
  async (subject) => {
    for (const seed of seeds) {
      const {
        taken: acceptedCount,
        refused: rejectedCount,
        failure,
      } = await fuzz(subject, { runs: Math.ceil(subject.testRunCount * share), seed });
      expect(failure, `seed ${seed}`).toBeNull();
      expect(acceptedCount, "no generated input was accepted").toBeGreaterThan(0);
      expect(rejectedCount).toBeGreaterThan(0);
    }
  },
);
