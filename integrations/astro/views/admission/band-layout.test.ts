import type { Admission, AdmissionKey, BoundWhyTrace } from "@receipts/formats/solver/admission.ts";
import { expect, test } from "vitest";
import { type BandFrame, columnFrame, narrowFrame, wideFrame } from "./band-frame.ts";
import { type BandRow, layOutEscrowBands } from "./band-layout.ts";
import { createLinearScale, findRange } from "./scale.ts";

// In this frame, the amounts 0 to 200 span 100 chart units, between a gutter of 10 for the account name and a right
// margin of 8.
const frame: BandFrame = { width: 118, gutter: 10, nameWidth: 12, compact: false };

const account: AdmissionKey = {
  key: "A",
  initial: "100",
  final: "80",
  interval: { low: "60", high: "120" },
  bounds: [
    { name: "floor", kind: "at_least", limit: "0" },
    { name: "cap", kind: "at_most", limit: "200" },
  ],
  debits: [
    { id: "t1", amount: "30" },
    { id: "t2", amount: "10" },
  ],
  credits: [{ id: "t3", amount: "20" }],
};

const deferralReason: BoundWhyTrace = {
  bound: "floor",
  key: "A",
  limit: "0",
  initial: "100",
  headroom: "60",
  need: "60",
  shortfall: "0",
  heldBy: { side: "debits", upTo: 2, total: "40" },
  smallest: { count: 2 },
  repair: null,
  admissibleIf: { amountAtMost: "60" },
};

function layOutKeys(...keys: readonly AdmissionKey[]) {
  return layOutEscrowBands(createAdmission(keys, []), frame);
}

function createAdmission(
  keys: readonly AdmissionKey[],
  deferrals: readonly (readonly [string, BoundWhyTrace])[],
): Pick<Admission, "keys" | "operations"> {
  return {
    keys: [...keys],
    operations: deferrals.map(([id, reason]) => ({
      id,
      operation: "transfer",
      input: {},
      footprint: ["A"],
      effects: [],
      path: "escrow",
      verdict: "deferred",
      why: [reason],
    })),
  };
}

test("lays out debits to the left of the initial balance and credits to the right, end to end", () => {
  const [row] = layOutKeys(account).rows;
  const actual = row?.segments.map(
    ({ id, x, width, showsName }) => `${id} ${x}+${width} ${showsName}`,
  );
  expect(actual).toEqual(["t1 45+15 true", "t2 40+5 false", "t3 60+10 false"]);
  expect(row?.start.x).toBe(60);
  expect(row?.limits.map(({ x }) => x)).toEqual([10, 110]);
});

test("draws a deferred withdrawal as a bar that starts at the lowest reachable balance and crosses the lower bound", () => {
  const belowFloorReason = { ...deferralReason, need: "80", shortfall: "20" };
  const [row] = layOutEscrowBands(
    createAdmission([account], [["t4", belowFloorReason]]),
    frame,
  ).rows;
  const [overshoot] = row?.overshoots ?? [];
  expect(overshoot).toMatchObject({ id: "t4", kind: "short", shortfall: "20" });
  // The scale now begins at -20, so a range of 220 is mapped to 100 units.
  expect([overshoot?.from, overshoot?.limit, overshoot?.to]).toEqual([46.36, 19.09, 10]);
});

test("draws a deferred deposit as a bar that crosses the upper bound", () => {
  const aboveCapReason: BoundWhyTrace = {
    ...deferralReason,
    limit: "200",
    headroom: "80",
    need: "90",
    shortfall: "10",
    heldBy: { side: "credits", upTo: 1, total: "20" },
  };
  const [row] = layOutEscrowBands(createAdmission([account], [["t4", aboveCapReason]]), frame).rows;
  const [overshoot] = row?.overshoots ?? [];
  expect(overshoot?.kind).toBe("over");
  expect((overshoot?.from ?? 0) < (overshoot?.limit ?? 0)).toBe(true);
  expect((overshoot?.limit ?? 0) < (overshoot?.to ?? 0)).toBe(true);
});

test("draws only the first eight deferred operations, followed by a count of the others and then the operation list", () => {
  const deferrals = Array.from(
    { length: 11 },
    (_, index) => [`t${index}`, deferralReason] as const,
  );
  const [row] = layOutEscrowBands(createAdmission([account], deferrals), {
    ...frame,
    compact: true,
  }).rows;
  expect(row?.overshoots.map(({ id }) => id)).toEqual(deferrals.slice(0, 8).map(([id]) => id));
  expect(row?.hiddenOvershoots?.count).toBe(3);
  const lastOvershootY = row?.overshoots.at(-1)?.y ?? 0;
  expect(row?.hiddenOvershoots?.y).toBeGreaterThan(lastOvershootY);
  expect(row?.listY).toBeGreaterThan(row?.hiddenOvershoots?.y ?? 0);
});

test("stacks rows without overlap, and makes the chart tall enough for the last", () => {
  const { rows, height } = layOutEscrowBands(
    createAdmission([account, account, account], [["t4", deferralReason]]),
    frame,
  );
  const rowTops = rows.map(({ y }) => y);
  expect(rowTops).toEqual(rowTops.toSorted((a, b) => a - b));
  expect(new Set(rowTops).size).toBe(3);
  expect(height).toBeGreaterThan((rowTops.at(-1) ?? 0) + 42);
});

test("scales amounts beyond 2^53 accurately", () => {
  const huge = 10n ** 30n;
  const scale = createLinearScale(0n, huge, { left: 0, width: 100 });
  expect([scale(0n), scale(huge / 4n), scale(huge)]).toEqual([0, 25, 100]);
});

test("the scale handles an empty range without dividing by zero, and rejects an empty list of amounts", () => {
  expect(createLinearScale(5n, 5n, { left: 1, width: 10 })(5n)).toBe(1);
  expect(findRange([3n, -2n, 8n])).toEqual({ low: -2n, high: 8n });
  expect(() => findRange([])).toThrow("no amounts");
});

test.for([narrowFrame, columnFrame, wideFrame])(
  "in a chart that is $width wide, no label of a band's end touches a limit line or the initial balance",
  (size) => {
    const getExtent = ({ x, text, anchor }: BandRow["ends"][number]) => {
      const width = text.length * 8;
      const left = x - { start: 0, middle: width / 2, end: width }[anchor];
      return { left, right: left + width };
    };
    const collisions = Array.from({ length: 100 }, (_, low) => {
      const interval = { low: String(low), high: String(200 - low) };
      const admission = createAdmission([{ ...account, interval }], []);
      const { ends, limits, start } =
        layOutEscrowBands(admission, size, [-40n, 240n]).rows[0] ?? {};
      expect(ends).toHaveLength(low === 0 ? 0 : 2);
      const obstacles = [...(limits ?? []), start].flatMap((it) => it?.x ?? []);
      return ends?.filter((end) => {
        const { left, right } = getExtent(end);
        return obstacles.some((x) => x > left - 2 && x < right + 2);
      });
    });
    expect(collisions.flat()).toEqual([]);
  },
);

test("on a phone, leaves room at the right of the highest cap, so that a value near it keeps its label", () => {
  const key = { ...account, interval: { low: "100", high: "180" } };
  const [row] = layOutEscrowBands(createAdmission([key], []), narrowFrame).rows;
  expect(row?.ends).toMatchObject([{ text: "180", isAbove: true }]);
});

test.for([
  ["has room beside the band", "100", "60", [{ text: "60", isAbove: false }], "right"],
  ["is near the limit", "100", "15", [{ text: "15", isAbove: true }], "left"],
  ["is near both the limit and the initial balance", "20", "15", [], "left"],
] as const)("on a phone, places a lowest balance that %s", ([, initial, low, ends, labelSide]) => {
  const key = { ...account, initial, interval: { low, high: initial } };
  const [row] = layOutEscrowBands(createAdmission([key], []), narrowFrame, [-40n, 240n]).rows;
  expect(row?.ends).toMatchObject(ends);
  expect(row?.limits[0]?.labelSide).toBe(labelSide);
});
