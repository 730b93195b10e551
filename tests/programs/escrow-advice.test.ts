import { expect, test } from "vitest";
import { amounts, listWrongSettings, sliderPairs } from "./escrow-advice.testing.ts";

const sample = amounts.filter((_, index) => index % 4 === 0);

test.for(sliderPairs)(
  "at every fourth setting of %s and %s, the escrow figure offers the largest amount that the solver admits",
  (pair) => {
    expect(listWrongSettings(pair, sample)).toEqual([]);
  },
);
