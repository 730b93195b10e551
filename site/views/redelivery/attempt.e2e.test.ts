import { readFileSync } from "node:fs";
import type { Redelivery, RedeliveryAction } from "@receipts/formats/site/redelivery.ts";
import { expect, test } from "vitest";
import { getReason, getVerdict, playActions } from "./attempt.ts";

const redelivery: Redelivery = JSON.parse(
  readFileSync("accepted/ledger/redelivery/redelivery.json", "utf8"),
);
const play = (actions: string) => playActions(redelivery, actions.split(" ") as RedeliveryAction[]);

test.for([
  ["bill bill", "known", "twice", "-16000", "-32000"],
  ["bill correction correction", "known", "once", "-18000", "-18000"],
  ["bill bill correction", 2, "twice", "-18000", "-34000"],
  ["correction", "waiting", "waiting", "0", "0"],
  ["correction bill", 3, "once", "-18000", "-18000"],
  ["correction wait", "parked", "parked", "0", "0"],
  ["correction wait retry", "stillParked", "parked", "0", "0"],
  ["correction wait bill", 1, "parked", "-16000", "-16000"],
  ["correction wait bill retry", 2, "once", "-18000", "-18000"],
  ["correction wait bill correction retry", "known", "once", "-18000", "-18000"],
] as const)(
  "'%s' ends with the effect %s and the verdict %s",
  ([actions, effect, verdict, ...balances]) => {
    const { steps, ledgers } = play(actions);
    const effects = steps.map(
      (step) =>
        step.after.sameId.journals.length - step.before.sameId.journals.length ||
        getReason(step, "sameId"),
    );
    expect([effects.at(-1), getVerdict(ledgers)]).toEqual([effect, verdict]);
    expect([ledgers.sameId.balance, ledgers.newId.balance]).toEqual(balances);
  },
);

test("an impossible action and a repeated failed retry add no step", () => {
  expect(play("retry wait bill bill bill").steps).toHaveLength(2);
  expect(play("correction wait retry retry").steps).toHaveLength(3);
});

test("on every path, both senders offer the same actions, and only a second bill makes Asha pay twice", () => {
  const paths: RedeliveryAction[][] = [[]];
  for (const path of paths) {
    const { steps, ledgers } = playActions(redelivery, path);
    if (steps.length < path.length) continue;
    const actions = Object.keys(ledgers.sameId.next) as RedeliveryAction[];
    expect(Object.keys(ledgers.newId.next)).toEqual(actions);
    expect(getVerdict(ledgers) === "twice").toBe(path.filter((it) => it === "bill").length === 2);
    paths.push(...actions.map((action) => [...path, action]));
  }
  expect(paths.length).toBeGreaterThan(redelivery.states.newId.length);
});
