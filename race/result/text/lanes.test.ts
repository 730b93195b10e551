import { measureDisplayWidth } from "@receipts/formats/text/display-width.ts";
import { expect, test } from "vitest";
import type { TraceEntry } from "./collapse-steps.ts";
import { renderLanes } from "./lanes.ts";

function createEntry(participantIndex: number, text: string): TraceEntry {
  const step = { participantIndex, statement: { text }, responses: [], isWaiting: false };
  return { number: participantIndex + 1, step: { ...step, committed: [], nextNode: 0 } };
}

const names = ["山田太郎", "Ann"];

test("a lane starts in the same terminal column after a name with wide characters", () => {
  const [header, underline] = renderLanes([createEntry(1, "select 1")], names, 80).split("\n");
  expect(header).toBe(`   山田太郎${" ".repeat(30)}Ann`);
  expect(underline).toBe(`   ────────${" ".repeat(30)}───`);
});

test("a list of steps aligns the statements after a name with wide characters", () => {
  const entries = [createEntry(0, "select 1"), createEntry(1, "select 2")];
  expect(renderLanes(entries, names, 50)).toBe("山田太郎  select 1\nAnn       select 2\n");
});

test.each(["山", "🙂", "👩‍👩‍👧"])(
  "a statement full of %s is wrapped within its lane, between characters",
  (character) => {
    const text = renderLanes([createEntry(0, `select '${character.repeat(30)}'`)], names, 80);
    expect(Math.max(...text.split("\n").slice(2).map(measureDisplayWidth))).toBeLessThanOrEqual(39);
    expect(text.split("\n").slice(2).join("\n").split(character)).toHaveLength(31);
  },
);
