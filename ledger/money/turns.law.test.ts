import type { Split } from "@receipts/formats/ledger/events.ts";
import fc from "fast-check";
import { describe, expect, test } from "vitest";
import { apportionInTurns } from "./apportion.ts";
import { split } from "./split.ts";

/** Ids that count up, as a program may make them. */
function countedId(count: number): string {
  return `01a0c28c-c300-733f-a018-bbb6${(0xfac41000 + count).toString(16)}`;
}

/** What each member bears of a hundred dinners for 10.00 each. */
function hundredDinners(how: Split, idOf: (count: number) => string): ReadonlyMap<string, bigint> {
  const borne = new Map<string, bigint>();
  for (let count = 0; count < 100; count += 1) {
    const shared = split(1000n, how, idOf(count));
    if (!shared.ok) throw new Error(shared.problem.code);
    for (const { member, amount } of shared.value) {
      borne.set(member, (borne.get(member) ?? 0n) + amount);
    }
  }
  return borne;
}

const turns = { remainder: "in_turns" } as const;
const percents = (...texts: readonly string[]) =>
  texts.map((percent, at) => ({ member: "abc"[at] ?? "", percent }));

describe("a hundred dinners for 10.00", () => {
  // What an exact division gives, in hundredths of the smallest unit.
  test.for<readonly [string, Split, readonly (readonly [string, number])[]]>([
    [
      "equal",
      { mode: "equal", among: ["a", "b", "c"], ...turns },
      [
        ["a", 33333.3],
        ["b", 33333.3],
        ["c", 33333.3],
      ],
    ],
    [
      "shares",
      {
        mode: "shares",
        shares: [
          { member: "a", weight: 1n },
          { member: "b", weight: 2n },
        ],
        ...turns,
      },
      [
        ["a", 33333.3],
        ["b", 66666.7],
      ],
    ],
    [
      "percent",
      { mode: "percent", percents: percents("33.333333", "33.333333", "33.333334"), ...turns },
      [
        ["a", 33333.3],
        ["b", 33333.3],
        ["c", 33333.3],
      ],
    ],
    [
      "adjustments",
      { mode: "adjustments", among: ["a", "b", "c"], adjustments: [], ...turns },
      [
        ["a", 33333.3],
        ["b", 33333.3],
        ["c", 33333.3],
      ],
    ],
  ])("%s: each bears what is theirs, to a cent or two", ([, how, exact]) => {
    const borne = hundredDinners(how, countedId);
    for (const [member, due] of exact) {
      expect(Math.abs(Number(borne.get(member)) - due)).toBeLessThan(2);
    }
  });

  test("without turns the same member bears each odd cent", () => {
    const borne = hundredDinners({ mode: "equal", among: ["a", "b", "c"] }, countedId);
    expect([...borne.values()]).toEqual([33400n, 33300n, 33300n]);
  });

  test("ids without an order are as fair, but for chance", () => {
    fc.assert(
      fc.property(fc.array(fc.uuid(), { minLength: 3000, maxLength: 3000 }), (ids) => {
        const odd = { a: 0, b: 0, c: 0 };
        for (const id of ids) {
          for (const { member, amount } of apportionInTurns(10n, equal("a", "b", "c"), id)) {
            if (amount === 4n) odd[member as "a"] += 1;
          }
        }
        // Seven times as far from the mean as chance leads on average.
        for (const count of Object.values(odd)) expect(Math.abs(count - 1000)).toBeLessThan(181);
      }),
      { numRuns: 20 },
    );
  });
});

const equal = (...members: readonly string[]) => members.map((member) => ({ member, weight: 1n }));

test("law: parts add up, none is a unit away from its quota, and no order or sign changes them", () => {
  const weights = fc
    .uniqueArray(fc.record({ member: fc.uuid(), weight: fc.bigInt({ min: 0n, max: 9n }) }), {
      selector: ({ member }) => member,
      minLength: 1,
      maxLength: 8,
    })
    .filter((entries) => entries.some(({ weight }) => weight > 0n));
  fc.assert(
    fc.property(fc.bigInt({ min: 0n, max: 300n }), weights, fc.uuid(), (units, entries, id) => {
      const parts = apportionInTurns(units, entries, id);
      const whole = entries.reduce((sum, { weight }) => sum + weight, 0n);
      expect(parts.reduce((sum, { amount }) => sum + amount, 0n)).toBe(units);
      for (const { member, amount } of parts) {
        const weight = entries.find((entry) => entry.member === member)?.weight ?? 0n;
        const away = amount * whole - units * weight;
        expect(away < whole && away > -whole).toBe(true);
      }
      expect(apportionInTurns(units, entries.toReversed(), id)).toEqual(parts);
      expect(apportionInTurns(-units, entries, id)).toEqual(
        parts.map(({ member, amount }) => ({ member, amount: -amount })),
      );
    }),
  );
});

// Stored events are split again, so an id has to pick the same member in every release.
test.for([
  [[3n, 1n, 6n], "0-0", "a"],
  [[3n, 1n, 6n], "0-1", "b"],
  [[3n, 1n, 6n], "0-2", "c"],
  [[618_033_999n, 1n, 381_966_000n], "0-1", "b"],
] as const)("by weights %s the id %s gives a single unit to %s", ([weights, turn, member]) => {
  const named = weights.map((weight, at) => ({ member: "abc"[at] ?? "", weight }));
  const parts = apportionInTurns(1n, named.toReversed(), turn);
  expect(parts.filter(({ amount }) => amount > 0n)).toEqual([{ member, amount: 1n }]);
});
