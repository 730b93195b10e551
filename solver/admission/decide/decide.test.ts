import { readFileSync } from "node:fs";
import { describe, expect, test } from "vitest";
import { add, fromBigInt, type Int, subtract, toBigInt } from "../../bosatsu/evaluate/int.ts";
import {
  type ExpectedAnswer,
  getCasePropertyKeys,
  type KnownAnswer,
  readKnownAnswers,
  toCasePredicate,
} from "../cases/known-answers.testing.ts";
import { type AdmissionDecision, decide } from "./decide.ts";
import { createExplainer } from "./explain.ts";
import { computeGuaranteeCost } from "./guarantee-cost.ts";
import { indexHolders } from "./holders.ts";
import type { AdmissionProblem, ProblemOperation } from "./question.ts";

/** Converts a case directly to a numeric problem, without Bosatsu. */
function toProblem({ problem }: KnownAnswer): AdmissionProblem {
  const keyIndices = new Map(problem.accounts.map(({ key }, index) => [key, index]));
  return {
    keys: problem.accounts.map(({ key, balance }) => ({
      key,
      initial: fromBigInt(balance),
      limits: problem.bounds
        .filter((bound) => bound.all === true || bound.key === key)
        .map((bound) => ({ ...bound, limit: fromBigInt(bound.limit) })),
    })),
    properties: problem.properties.map((property) => ({
      name: property.name,
      scope: property.scope,
      keys: getCasePropertyKeys(property).map((key) => keyIndices.get(key) ?? -1),
      holds: (balances) => toCasePredicate(property)(balances.map(toBigInt)),
    })),
    operations: problem.ops.map((op) => transfer(op, keyIndices)),
    searchBound: problem.searchBound,
  };
}

function transfer(
  op: Record<string, unknown>,
  keyIndices: ReadonlyMap<string, number>,
): ProblemOperation {
  const source = String(op["source"]);
  const target = String(op["target"]);
  const amount = fromBigInt(BigInt(String(op["amount"])));
  const footprint = [...new Set([source, target])];
  const net = new Map<string, Int>();
  net.set(source, subtract(net.get(source) ?? 0, amount));
  net.set(target, add(net.get(target) ?? 0, amount));
  return {
    id: String(op["id"]),
    footprint,
    touches: footprint.flatMap((key) => keyIndices.get(key) ?? []),
    effects: footprint.flatMap((key) => {
      const index = keyIndices.get(key);
      const delta = net.get(key) ?? 0;
      return index === undefined || delta === 0 ? [] : [{ key: index, delta }];
    }),
    blockedBy: undefined,
  };
}

/** Converts a decision to the answer format of `cases.jsonl`. */
function toCaseAnswer(admissionProblem: AdmissionProblem, decision: AdmissionDecision): unknown {
  const ids = (list: readonly number[]): readonly string[] =>
    list.map((index) => admissionProblem.operations[index]?.id ?? "");
  const holders = indexHolders(admissionProblem, decision.admitted);
  const getComponentMembers = (component: number): readonly string[] =>
    ids(decision.components[component]?.operations ?? []);
  return {
    verdicts: admissionProblem.operations.map(({ id }, index) => {
      const reason = decision.reasons[index];
      if (reason !== undefined)
        return { id, verdict: "inconclusive", ...describeInconclusive(reason) };
      const path = decision.componentByOperation.has(index) ? "search" : "escrow";
      if (decision.admitted[index] === true) return { id, verdict: "admitted", path };
      return { id, verdict: "deferred", path, why: describeDeferral(index) };
    }),
    admitted: ids(
      admissionProblem.operations
        .keys()
        .filter((index) => decision.admitted[index] === true)
        .toArray(),
    ),
    witness: decision.components.flatMap(({ witness }, component) =>
      witness === undefined
        ? []
        : [
            {
              component: getComponentMembers(component),
              order: ids(witness.order),
              safeOrders: witness.safeOrders,
              orders: witness.allOrders,
            },
          ],
    ),
    intervals: admissionProblem.keys.map(({ key, initial }, index) => {
      const debits = toBigInt(decision.reserved.debits[index] ?? 0);
      const credits = toBigInt(decision.reserved.credits[index] ?? 0);
      return {
        key,
        initial: toBigInt(initial),
        low: toBigInt(initial) - debits,
        high: toBigInt(initial) + credits,
        final: toBigInt(initial) - debits + credits,
      };
    }),
  };

  function describeInconclusive(reason: NonNullable<AdmissionDecision["reasons"][number]>): object {
    switch (reason.reason) {
      case "unknown key":
        return { reason: "unknown key", why: { kind: "inconclusive", keys: reason.keys } };
      case "initial state violates": {
        const { violated, key } = reason;
        return {
          reason: `initial state violates ${violated[0]}`,
          why: { kind: "inconclusive", key: admissionProblem.keys[key]?.key, violated },
        };
      }
      case "search bound exhausted": {
        const { component, size, bound } = reason;
        return {
          reason: reason.reason,
          why: { kind: "inconclusive", component: getComponentMembers(component), size, bound },
        };
      }
      default:
        throw new Error(reason.reason);
    }
  }

  function describeDeferral(index: number): object {
    const deferral = createExplainer(admissionProblem, decision, holders)(index);
    if (deferral.tag === "property") {
      const name = (property: number): string => admissionProblem.properties[property]?.name ?? "";
      return {
        kind: "property",
        property: name(deferral.property),
        properties: deferral.properties.map(name),
        component: getComponentMembers(deferral.component),
        admitted: ids(deferral.admittedOperations),
      };
    }
    const later = deferral.violations.some((failing) => {
      const list = holders[failing.side][failing.key] ?? [];
      return (list[failing.holderCount - 1]?.operation ?? -1) > index;
    });
    return {
      kind: "bound",
      ...(later ? { later } : {}),
      bounds: deferral.violations.map((failing) => ({
        bound: failing.limit.name,
        key: admissionProblem.keys[failing.key]?.key,
        initial: toBigInt(admissionProblem.keys[failing.key]?.initial ?? 0),
        limit: toBigInt(failing.limit.limit),
        headroom: toBigInt(failing.headroom),
        need: toBigInt(failing.need),
        shortfall: toBigInt(failing.shortfall),
        consumers: (holders[failing.side][failing.key] ?? [])
          .slice(0, failing.holderCount)
          .map(({ operation, amount }) => ({
            id: admissionProblem.operations[operation]?.id,
            amount: toBigInt(amount),
          })),
      })),
    };
  }
}

const cases = readFileSync(new URL("../cases/cases.jsonl", import.meta.url), "utf8");
const wellFormed = readKnownAnswers(cases).flatMap((knownAnswer) =>
  "error" in knownAnswer.expected
    ? []
    : [{ knownAnswer, expected: knownAnswer.expected satisfies ExpectedAnswer }],
);

test("all 132 well-formed known-answer cases load", () => {
  expect(wellFormed).toHaveLength(132);
});

describe("known-answer cases, decided without Bosatsu", () => {
  for (const { knownAnswer, expected } of wellFormed) {
    test(knownAnswer.name, () => {
      const admissionProblem = toProblem(knownAnswer);
      const decision = decide(admissionProblem);
      const { measured, ...expectedDecision } = expected;
      expect(toCaseAnswer(admissionProblem, decision)).toEqual(expectedDecision);
      const cost = computeGuaranteeCost(admissionProblem, decision);
      expect(cost.admitted).toBe(expected.admitted.length);
      if (measured.maximum !== undefined) {
        expect(cost.bestAnyOrder).toEqual({ size: measured.maximum.size, proof: "table" });
      }
      if (measured.withSomeOrder !== undefined) {
        expect(cost.bestFixedOrder).toEqual({ size: measured.withSomeOrder, proof: "table" });
      }
    });
  }
});
