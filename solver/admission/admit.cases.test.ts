import { readFileSync } from "node:fs";
import { encodeWith } from "@receipts/formats/json/encode-with.ts";
import type { Admission, AdmissionOperation } from "@receipts/formats/solver/admission.ts";
import { anyAdmissionSchema } from "@receipts/formats/solver/admission.ts";
import { describe, expect, test } from "vitest";
import { compile } from "../bosatsu/compile.ts";
import { renderProblem } from "../bosatsu/report/render.ts";
import { verifyCertificate } from "../certificate/certificate.ts";
import { InputError, type InputErrorInfo } from "../program/input-error.ts";
import { generateCaseBatch, generateCaseSources } from "./cases/bosatsu-case.testing.ts";
import { encodeDecision } from "./cases/demo.testing.ts";
import {
  type ExpectedAnswer,
  type KnownAnswer,
  readKnownAnswers,
} from "./cases/known-answers.testing.ts";
import { decideBatch } from "./decide-batch.ts";

/**
 * Runs every known-answer case (a batch and its expected result, from `cases.jsonl`) end to end, through a
 * specification and handlers that are generated in the Bosatsu language.
 */

const knownAnswers = readKnownAnswers(
  readFileSync(new URL("cases/cases.jsonl", import.meta.url), "utf8"),
);
const sources = knownAnswers.map((knownAnswer, index) =>
  generateCaseSources(`Case${index}`, knownAnswer),
);
// All cases share one compilation, so that the library is compiled only once.
const compilation = compile(sources.flat());

test("all 145 known-answer cases load and compile without diagnostics", () => {
  expect(knownAnswers).toHaveLength(145);
  const problems = compilation.problems.map((problem) =>
    renderProblem(problem, compilation.texts.get(problem.path) ?? ""),
  );
  expect(problems).toEqual([]);
});

function runCase(knownAnswer: KnownAnswer, index: number): string | InputErrorInfo {
  const paths = new Set(sources[index]?.map(({ path }) => path));
  const { packages, texts } = compilation;
  const userPackages = packages.filter(({ resolved }) => paths.has(resolved.path));
  const library = packages.filter(({ resolved }) => resolved.path.startsWith("library/"));
  try {
    const compiled = { packages: [...library, ...userPackages], userPackages, texts };
    const batchDecision = decideBatch(compiled, generateCaseBatch(knownAnswer), {
      searchBound: knownAnswer.problem.searchBound,
    });
    return encodeDecision(batchDecision);
  } catch (error) {
    if (error instanceof InputError) return error.info;
    throw error;
  }
}

/** Converts a result to the answer format of `cases.jsonl`. */
function toCaseAnswer(admission: Admission): unknown {
  const getComponentMembers = (component: number): readonly string[] =>
    admission.components[component]?.candidates ?? [];
  return {
    verdicts: admission.operations.map((operation) => toCaseVerdict(operation, admission)),
    admitted: admission.admitted,
    witness: admission.components.flatMap((component, index) =>
      component.safeOrders === null || component.allOrders === null
        ? []
        : [
            {
              component: getComponentMembers(index),
              order: component.order,
              safeOrders: BigInt(component.safeOrders),
              orders: BigInt(component.allOrders),
            },
          ],
    ),
    intervals: sortByKey(
      admission.keys.map(({ key, initial, final, interval }) => ({
        key,
        initial: BigInt(initial),
        low: BigInt(interval.low),
        high: BigInt(interval.high),
        final: BigInt(final),
      })),
    ),
  };
}

function sortByKey<Item extends { readonly key: string }>(items: readonly Item[]): readonly Item[] {
  return items.toSorted((a, b) => (a.key < b.key ? -1 : 1));
}

function toCaseVerdict(operation: AdmissionOperation, admission: Admission): object {
  const { id, verdict } = operation;
  if (operation.verdict === "inconclusive") {
    // In the result's JSON, `about` holds the details of an inconclusive verdict, and `why` the reasons for a
    // deferral.
    const { reason, about } = operation;
    const component =
      about.component === undefined
        ? {}
        : { component: admission.components[about.component]?.candidates };
    const { key, ...rest } = about;
    const keyField = about.keys === undefined && key !== undefined ? { key } : {};
    return {
      id,
      verdict,
      reason,
      why: { kind: "inconclusive", ...rest, ...keyField, ...component },
    };
  }
  if (operation.verdict === "admitted") return { id, verdict, path: operation.path };
  if (operation.verdict === "refused") return { id, verdict };
  const boundViolations = operation.why.flatMap((why) => ("bound" in why ? [why] : []));
  if (boundViolations.length === 0) {
    const [why] = operation.why;
    if (why === undefined || "bound" in why) throw new Error("no reason");
    const component = admission.components[why.component];
    return {
      id,
      verdict,
      path: operation.path,
      why: {
        kind: "property",
        property: why.property,
        component: component?.candidates,
        admitted: why.with,
      },
    };
  }
  const findPosition = (operationId: string): number =>
    admission.operations.findIndex((each) => each.id === operationId);
  const consumers = boundViolations.map(({ key, heldBy }) => {
    const holders = admission.keys.find((each) => each.key === key)?.[heldBy.side] ?? [];
    return holders
      .slice(0, heldBy.upTo)
      .map((holder) => ({ id: holder.id, amount: BigInt(holder.amount) }));
  });
  const blamesLaterOperation = consumers
    .flat()
    .some((holder) => findPosition(holder.id) > findPosition(id));
  return {
    id,
    verdict,
    path: operation.path,
    why: {
      kind: "bound",
      ...(blamesLaterOperation ? { later: blamesLaterOperation } : {}),
      bounds: boundViolations.map(
        ({ bound, key, initial, limit, headroom, need, shortfall }, index) => ({
          bound,
          key,
          initial: BigInt(initial),
          limit: BigInt(limit),
          headroom: BigInt(headroom),
          need: BigInt(need),
          shortfall: BigInt(shortfall),
          consumers: consumers[index],
        }),
      ),
    },
  };
}

/** Returns the expected answer without the fields that a result does not contain. */
function toComparableAnswer({ measured: _, ...answer }: ExpectedAnswer): unknown {
  return {
    ...answer,
    intervals: sortByKey(answer.intervals),
    verdicts: answer.verdicts.map((verdict) => {
      if (verdict.why?.kind !== "property") return verdict;
      const { properties: _all, ...why } = verdict.why;
      return { ...verdict, why };
    }),
  };
}

describe("known-answer cases, compiled from Bosatsu", () => {
  for (const [index, knownAnswer] of knownAnswers.entries()) {
    test(knownAnswer.name, () => {
      const { expected } = knownAnswer;
      const result = runCase(knownAnswer, index);
      if ("error" in expected) {
        const field = { id: "id", op: "operation" }[expected.field] ?? `input/${expected.field}`;
        expect(result).toHaveProperty("origin", {
          tag: "input pointer",
          pointer: `/${expected.at}/${field}`,
        });
        return;
      }
      if (typeof result !== "string") throw new Error(result.message);
      const admission: Admission = JSON.parse(result);
      expect(verifyCertificate(result)).toMatchObject({ ok: true });
      expect(toCaseAnswer(admission)).toEqual(toComparableAnswer(expected));
      expect(admission.replay).toMatchObject({
        status: expect.stringMatching("verified|not run"),
        drift: null,
      });
      // Re-encoding changes nothing, because the result already has its fields in the schema's order.
      expect(result).toBe(encodeWith(anyAdmissionSchema, admission));
      const { maximum, withSomeOrder } = expected.measured;
      // `price` reports how many operations other admission strategies could have admitted.
      if (admission.price === null || maximum === undefined) return;
      expect(admission.price.bestAnyOrder).toEqual({ size: maximum.size, proof: "table" });
      expect(admission.price.bestFixedOrder).toEqual({ size: withSomeOrder, proof: "table" });
    });
  }
});
