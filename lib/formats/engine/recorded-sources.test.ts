import { expect, test } from "vitest";
import { mapRecordedSources } from "./recorded-sources.ts";

const createRun = (id: string, ...materials: { name: string; from?: string }[]) => ({
  id,
  directory: "post",
  materials,
  products: [{ name: `${id}.json` }],
});

test.for([
  ["its output", { name: "post/time.json", from: "time" }, ["time"]],
  ["the copy in its place", { name: "post/time.json" }, ["time"]],
  ["its accepted file", { name: "accepted/time/time.json" }, ["time"]],
  ["its accepted standard output", { name: "accepted/time/stdout.txt" }, ["time"]],
  ["another file", { name: "time.json" }, undefined],
] as const)(
  "a chart of a ratio depends on a recorded run unless the ratio reads another file: %s",
  ([, input, expected]) => {
    const runs = [
      createRun("chart", { name: "post/ratio.json", from: "ratio" }),
      createRun("ratio", input),
      { ...createRun("time"), recorded: {} },
    ];
    expect(mapRecordedSources(runs).get("chart")).toEqual(expected);
  },
);
