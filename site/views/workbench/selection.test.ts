import { readFileSync } from "node:fs";
import { type Admission, decodeAdmission } from "@receipts/formats/solver/admission.ts";
import { expect, test } from "vitest";
import { admit } from "yichus";
import { generateBatch } from "../../islands/workbench/generate-batch.ts";
import { toAdmissionView } from "../../workers/admission-view.ts";
import { listObstacles } from "./selection.ts";

const demo = new URL("../../../content/demos/admission/", import.meta.url);
const read = (path: string) => ({ path, text: readFileSync(new URL(path, demo), "utf8") });

async function decide(spec: string, text: string): Promise<Admission> {
  const result = await admit({
    sources: ["ledger.bosatsu", spec, "ledger_handlers.bosatsu"].map(read),
    batch: { path: "batch.json", text },
    searchBound: 12,
    explain: false,
  });
  if (!result.ok) throw new Error(result.printed);
  return decodeAdmission(result.document);
}

type Input = { readonly source: string; readonly target: string; readonly amount: string };

/**
 * Takes the transfers in arrival order under the demo's limits. Returns, for each transfer, the accounts that lack room
 * for it, each with the earlier transfers that used the room.
 */
function simulateHolders(batch: readonly { id: string; input: Input }[]): readonly string[][] {
  const room: Record<string, number> = { "A-": 200, "B-": 60, "C-": 40, "D-": 150, "D+": 50 };
  const users: Record<string, string[]> = { "A-": [], "B-": [], "C-": [], "D-": [], "D+": [] };
  return batch.map(({ id, input: { source, target, amount } }) => {
    const sides = [`${source}-`, `${target}+`].filter((side) => side in room);
    const full = sides.filter((side) => (room[side] ?? 0) < Number(amount));
    for (const side of full.length === 0 ? sides : []) {
      room[side] = (room[side] ?? 0) - Number(amount);
      users[side]?.push(id);
    }
    return full.map((side) => `${side[0]}: ${users[side]?.join(" ")}`).toSorted();
  });
}

test.each([
  { traffic: "payments", count: 24, hotShare: 80, seed: 1 },
  { traffic: "payments", count: 150, hotShare: 10, seed: 2 },
  { traffic: "random", count: 60, hotShare: 50, seed: 3 },
] as const)(
  "the holders of each deferral are the earlier admitted transfers on the same side of the account: $count transfers",
  async (params) => {
    const text = generateBatch(params);
    const { admission } = toAdmissionView(await decide("ledger.spec.bosatsu", text));
    const actual = admission.operations.map((operation) =>
      listObstacles(admission, operation)
        .map(({ trace, holders }) => `${trace.key}: ${holders.join(" ")}`)
        .toSorted(),
    );
    expect(actual.flat()).not.toEqual([]);
    expect(actual).toEqual(simulateHolders(JSON.parse(text)).slice(0, actual.length));
  },
);

test("with the parity invariant, the holders are admitted, and their amounts add up to the missing headroom", async () => {
  const text = generateBatch({ traffic: "random", count: 24, hotShare: 35, seed: 4 });
  const admission = await decide("ledger_parity.spec.bosatsu", text);
  const obstacles = admission.operations.flatMap((it) => listObstacles(admission, it));
  expect(admission.components[0]?.admitted).not.toEqual([]);
  expect(obstacles).not.toEqual([]);
  for (const { trace, holders } of obstacles) {
    const deltas = admission.operations
      .filter(({ id, verdict }) => verdict === "admitted" && holders.includes(id))
      .flatMap(({ effects }) => effects.filter(({ key }) => key === trace.key));
    const balance = deltas.reduce((sum, { delta }) => sum + Number(delta), Number(trace.initial));
    expect(deltas).toHaveLength(holders.length);
    expect(Math.abs(balance - Number(trace.limit))).toBe(Number(trace.headroom));
  }
});
