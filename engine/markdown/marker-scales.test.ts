import { expect, test } from "vitest";
import { compareFigure } from "../audit/standalone/compare-figure.ts";
import { findFigures } from "../audit/standalone/find-figures.ts";
import { fillMarkers } from "./fill-markers.ts";

const admission = {
  schema: "yichus.admission/2",
  scale: 2,
  keys: [
    { key: "7", initial: "10000", final: "2550" },
    { key: "8", initial: "0", final: "-5" },
  ],
  price: { admitted: 1 },
};
const files = new Map([
  ["a.json", Buffer.from(JSON.stringify(admission))],
  ["year=2026.json", Buffer.from(JSON.stringify(admission))],
  ["cents.csv", Buffer.from("item,cents\ntea,350\n")],
]);
const toMarker = (target: string, content = "") =>
  `<!-- receipts shop ${target} -->${content}<!-- /receipts -->`;

test.for([
  ["a.json /keys/0/final", /25\.50 as 2550\. End .* "with scale=-2"/],
  ["a.json /keys/0/final with scale=-3", /the scale -3 is wrong\. End .* "with scale=-2"/],
  ["a.json /keys/0/final with scale=-2", />25\.50</],
  ["a.json /keys/1/final with scale=-2", />-0\.05</],
  ["a.json /keys/0/final with scale=0", />2550</],
  ["year=2026.json /keys/0/final with scale=0", />2550</],
  ["a.json /price/admitted", />1</],
  ["a.json /keys", /"with scale:initial=-2 scale:final=-2"/],
  ["a.json /keys with scale:initial=0", /column final .* "with scale:initial=0 scale:final=-2"/],
  [
    "a.json /keys as table key, final=Left with scale:final=-2",
    /\| 7 \| 25\.50 \|\n\| 8 \| -0\.05/,
  ],
  ["a.json /keys as table key=Time with scale=1", /\| Time with scale=1 \|/],
  ["a.json /keys as table key=Key with scale: large", /\| Key with scale: large \|/],
  ["a.json /keys with scale=-2", /must name one of its columns/],
  ["a.json /keys with scale:finale=-2", /must name one of its columns/],
  ["a.json /schema with scale=-2", /is not an integer/],
  ["a.json with scale=-2", /needs a pointer/],
  ["a.json /keys/0/final with scale=2", /malformed/],
  ["cents.csv with headerLine=1 scale:cents=-2", /\| tea \| 3\.50 \|/],
] as const)("the marker %j gives %s", async ([target, expected]) => {
  const { text, errors } = await fillMarkers(toMarker(target), async () => files);
  expect(errors[0]?.message ?? text).toMatch(expected);
});

const toTable = (cell: string) =>
  `<table><tr><th>final</th></tr><tr><td>${cell}</td></tr><tr><td>-0.05</td></tr></table>`;

test.for([
  ["/keys/0/final with scale=-2", "25.50", true],
  ["/keys/0/final with scale=-2", "2550", false],
  ["/keys/0/final", "2550", true],
  ["/keys as table final with scale:final=-2", toTable("25.50"), true],
  ["/keys as table final with scale:final=-2", toTable("25.60"), false],
] as const)("the audit of the marker %j around %j passes: %s", ([target, shown, passes]) => {
  const [figure = expect.fail()] = findFigures(toMarker(`a.json ${target}`, shown));
  expect(compareFigure(figure, files.get("a.json"))).toEqual(
    passes ? "same" : { difference: expect.any(String) },
  );
});
