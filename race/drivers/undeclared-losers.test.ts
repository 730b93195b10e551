import { randomUUID } from "node:crypto";
import { describe, expect, test } from "vitest";
import {
  declareConflicts,
  isPassing,
  returnOrThrow,
  type SimulatedCall,
  type Slot,
  simulateRace,
} from "./simulated-race.testing.ts";

/** Returns "fails", "passes", or "backs out" with the loser's result. */
async function judge(...race: Parameters<typeof simulateRace>): Promise<string> {
  const violation = await simulateRace(...race);
  if (!isPassing(violation)) return "fails";
  const loser = violation?.losers?.find(({ excuse }) => excuse === "backed_out");
  return loser === undefined ? "passes" : `backs out: ${loser.result}`;
}

describe("with optimistic locking", () => {
  type Page = { readonly tags: string };
  type Answer = (saved: Page | undefined, slot: Slot, name: string) => unknown;

  /** Returns a call that gives `answer` the row that it has saved, if any. */
  const tag =
    (answer: Answer): SimulatedCall =>
    (slot, name) => {
      const tags = `${slot.seen} ${name}`;
      return returnOrThrow(answer(slot.saveIfUnchanged(tags) ? { tags } : undefined, slot, name));
    };

  const readPage = (slot: Slot): Page => ({ tags: slot.read() });

  test.for<[string, Answer]>([
    ["returns false", (saved) => saved !== undefined],
    ["returns null", (saved) => saved ?? null],
    ["returns { status: 409 }", (saved) => ({ status: saved ? 200 : 409 })],
    [
      "returns { ok: false, page: { tags: 'free ana' } }",
      (saved, slot) => ({ ok: saved !== undefined, page: saved ?? readPage(slot) }),
    ],
    ["returns { charge: 'captured' }", (saved) => saved ?? { charge: "captured" }],
    ["returns 'Saved undefined'", (saved) => `Saved ${saved?.tags}`],
    ["returns { ok: true, rows: 0 }", (saved) => ({ ok: true, rows: saved ? 1 : 0 })],
    ["throws Error: no such page", (saved) => saved ?? new Error("no such page")],
  ])(
    "a loser that %s backs out, and fails once other conflicts are declared",
    async ([result, answer]) => {
      expect(await judge(tag(answer))).toBe(`backs out: ben ${result}`);
      expect((await simulateRace(tag(answer)))?.losers?.[0]?.item).toBeDefined();
      expect(await judge(tag(answer), declareConflicts(["stale"]))).toBe("fails");
    },
  );

  test.for<[string, Answer]>([
    ["returns nothing, as the winner does", () => undefined],
    ["answers without the row", (saved) => ({ status: "saved", page: saved })],
    ["answers with a token", () => randomUUID()],
    [
      "returns a sentence about the winner's row",
      (saved, slot, name) => `${name} saved ${(saved ?? readPage(slot)).tags}`,
    ],
    ["throws a TypeError", (saved) => (saved as Page).tags],
    [
      "wraps a TypeError",
      (saved) => saved ?? new Error("failed", { cause: new TypeError("no row") }),
    ],
  ])("a loser that %s fails", async ([, answer]) => {
    expect(await judge(tag(answer))).toBe("fails");
  });
});

describe("after a check", () => {
  /** The answers of the winner, of a call that the check stops, and of the loser. Each is a result, an exception, or a function that gives one. */
  type Answers = readonly [won: unknown, refused: unknown, lost: unknown];

  const redeem =
    ([won, refused, lost]: Answers): SimulatedCall =>
    (slot, name) => {
      const give = (answer: unknown) =>
        returnOrThrow(typeof answer === "function" ? answer(slot) : answer);
      if (slot.seen !== "free") return give(refused);
      return give(slot.saveIfUnchanged(name) ? won : lost);
    };

  const readVoucher = (slot: Slot) => ({ owner: slot.read() });
  const ok = { ok: true };
  const used = { ok: false, reason: "used" };
  const conflict = { ok: false, reason: "conflict" };
  const usedError = new Error("already used");
  const conflictError = new Error("someone was faster");

  test.for<[string, Answers]>([
    ["another reason", [ok, used, conflict]],
    ["no reason", [ok, used, { ok: false }]],
    ["another word", ["redeemed", "used", "conflict"]],
    ["another status", [{ status: 200 }, { status: 410 }, { status: 409 }]],
    ["null", [ok, usedError, null]],
    ["an exception instead of a value", [ok, used, conflictError]],
    ["another exception", [undefined, usedError, conflictError]],
    ["a value instead of an exception", [ok, usedError, conflict]],
    ["no token", [() => ({ ...ok, token: randomUUID() }), used, conflict]],
    ["less data", [{ ...ok, left: 0 }, { ...used, left: 0 }, conflict]],
  ])("a loser that refuses with %s backs out", async ([, answers]) => {
    expect(await judge(redeem(answers))).toMatch(/^backs out/);
  });

  test.for<[string, Answers]>([
    ["reports success with a remark", [ok, used, { ...ok, remark: "nothing changed" }]],
    ["reports success where the check throws", [{ ...ok, rows: 1 }, usedError, { ...ok, rows: 0 }]],
    ["reports success with a flag", [{ ...ok, paid: true }, used, { ...ok, paid: false }]],
    [
      "hands out a token",
      [() => ({ token: randomUUID() }), used, () => ({ token: randomUUID(), remark: "late" })],
    ],
    [
      "has another status of success",
      [{ status: 201 }, { status: 410 }, { status: 200, text: "done" }],
    ],
    [
      "has the status of a server error",
      [{ status: 200 }, { status: 410 }, { status: 500, text: "oops" }],
    ],
    ["returns another amount", [5, 0, 10]],
    ["returns undefined for the row", [{ id: 1 }, usedError, undefined]],
    ["returns no rows", [[{ id: 1 }], usedError, []]],
    ["puts the missing row into a sentence", ["paid 5", "used", "paid undefined"]],
    ["returns the winner's row", [readVoucher, usedError, readVoucher]],
    ["refuses with stale data", [ok, { ok: false, left: 0 }, { ok: false, left: 1 }]],
    ["throws, although a repeat succeeds", ["done", "done", conflictError]],
    ["throws a TypeError", [ok, used, new TypeError("no row")]],
  ])("a loser that %s fails", async ([, answers]) => {
    expect(await judge(redeem(answers))).toBe("fails");
  });
});
