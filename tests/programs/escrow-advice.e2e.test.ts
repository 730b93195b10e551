import { expect, test } from "vitest";
import { amounts, listWrongSettings, sliderPairs } from "./escrow-advice.testing.ts";

test.for(sliderPairs)(
  "at every setting of %s and %s, the escrow figure offers the largest amount that the solver admits",
  (pair) => {
    expect(listWrongSettings(pair, amounts)).toEqual([]);
  },
);
