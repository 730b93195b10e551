import { expect, test } from "vitest";
import {
  batchFileName,
  compileFiles,
  handlersFileName,
  miniLedger,
  readDemoFile,
  replaceInFile,
} from "../cases/demo.testing.ts";
import { type AdmissionDecision, decide } from "../decide/decide.ts";
import { createReservations } from "../decide/escrow.ts";
import type { AdmissionProblem, ProblemOperation } from "../decide/question.ts";
import { prepareProgram } from "../decide-batch.ts";
import { readRequests } from "../program/requests.ts";
import { getReplayOrders } from "./orders.ts";
import { replayDecision } from "./replay.ts";

test("replay throws if an admitted set violates a bound, which indicates a solver bug", () => {
  const unguarded = replaceInFile(
    miniLedger,
    handlersFileName,
    "if now.permits(request)",
    "if True",
  );
  const { program, buildProblem } = prepareProgram(compileFiles(unguarded));
  const { requests } = readRequests(readDemoFile(batchFileName).text, program);
  const problem = buildProblem(requests, 8);
  const keyIndices = new Map(problem.keys.map(({ key }, index) => [key, index]));
  const admitAll: AdmissionDecision = {
    ...decide(problem),
    admitted: problem.operations.map(() => true),
  };
  expect(() => replayDecision({ program, problem, requests, keyIndices }, admitAll)).toThrow(
    '"non-negative" does not hold: witness, step 4',
  );
});

/** Parses an operation: `A-5` takes 5 from A, and `A-5 B+5` moves 5 from A to B. */
function parseOperation(text: string, keys: string): ProblemOperation {
  const effects = text.split(" ").map((part) => ({
    key: keys.indexOf(part.charAt(0)),
    delta: Number(part.slice(1)),
  }));
  const footprint = text.split(" ").map((part) => part.charAt(0));
  return {
    id: text,
    footprint,
    touches: effects.map(({ key }) => key),
    effects,
    blockedBy: undefined,
  };
}

function formatReplayOrders(...operations: readonly string[]): Readonly<Record<string, string>> {
  const keys = "ABCD";
  const problem: AdmissionProblem = {
    keys: [...keys].map((key) => ({ key, initial: 0, limits: [] })),
    properties: [],
    operations: operations.map((text) => parseOperation(text, keys)),
    searchBound: 8,
  };
  const decision: AdmissionDecision = {
    mode: "greedy",
    reasons: operations.map(() => undefined),
    componentByOperation: new Map(),
    components: [],
    admitted: operations.map(() => true),
    reserved: createReservations(keys.length),
  };
  return Object.fromEntries(
    getReplayOrders(problem, decision).map(({ name, order }) => [
      name,
      order.map((index) => operations[index]).join(", "),
    ]),
  );
}

test("the replay runs the operations in arrival order, in reverse, and with debits before credits", () => {
  expect(formatReplayOrders("A+1", "A-1 B+1", "B-1", "A-2")).toEqual({
    witness: "A+1, A-1 B+1, B-1, A-2",
    reverse: "A-2, B-1, A-1 B+1, A+1",
    "debits first": "B-1, A-2, A-1 B+1, A+1",
  });
});

test("the debits-first order starts with the earliest operation when operations wait for each other in a cycle", () => {
  expect(formatReplayOrders("A-1 B+1", "B-1 A+1", "C+1")["debits first"]).toBe(
    "C+1, A-1 B+1, B-1 A+1",
  );
});
