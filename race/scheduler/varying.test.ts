import { expect, test } from "vitest";
import type { Rows } from "../common/row-diff.ts";
import { toColumnKey } from "../database/object-ids.ts";
import type { SchemaTable } from "../database/schema.ts";
import type { ExecutedStep } from "./executed-step.ts";
import {
  compareSteps,
  createVaryingValues,
  findDifference,
  getColumnMask,
  maskValue,
  toRaceResponse,
} from "./varying.ts";

const tables = [{ oid: 1, numbers: [1, 2, 3] } as unknown as SchemaTable];

/** Reads rows such as `a 1, b 2`. A dash is null. */
const parseRows = (text: string): Rows =>
  text.split(", ").map((row) => row.split(" ").map((value) => (value === "-" ? null : value)));

const createResponse = (rows: string) => ({
  done: "SELECT 1",
  columns: [1, 2].map((number) => ({ name: `c${number}`, table: 1, number })),
  rows: parseRows(rows),
});

function createStep(text: string, details: Partial<ExecutedStep>): ExecutedStep {
  const statement = { begin: undefined, text, parameters: [] };
  const step = { participantIndex: 0, responses: [], enabled: [], observation: undefined };
  return { ...step, statement, ...details };
}

const insert = (rows: string) =>
  createStep("insert", {
    observation: { committed: { before: [[]], after: [parseRows(rows)] } } as never,
  });

const select = (rows: string, stepText = "select") =>
  createStep(stepText, { responses: [[0, createResponse(rows), "select"]] });

const varies = { varies: true };

test.for([
  ["random ids in their order", "x 1 a, y 2 b", "v 2 b, w 1 a", [varies, "1", "a"]],
  ["random ids in their order, with nulls", "x 1 -, y 1 b", "v 1 b, w 1 -", [varies, "1", null]],
  [
    "rows that only their JSON tells apart",
    'x a [{"n":1}], y a [{"n":2}]',
    'v a [{"n":2}], w a [{"n":1}]',
    [varies, "a", '[{"n":1}]'],
  ],
  [
    "JSON with a random part",
    '{"id":5,"n":1} a a, {"id":6,"n":2} a a',
    '{"id":7,"n":2} a a, {"id":8,"n":1} a a',
    ['{"id": "(varies)", "n": 1}', "a", "a"],
  ],
  ["shuffled places", "1 a x, 2 b x", "2 a x, 1 b x", [varies, "a", "x"]],
  [
    "shuffled places in a random order",
    "1 a x, 2 b y, 3 c z",
    "1 b y, 2 c z, 3 a x",
    [varies, "a", "x"],
  ],
  [
    "a random flag in a random order",
    "x t 1, y f 2, z f 3",
    "u f 1, v t 3, w f 2",
    [varies, varies, "1"],
  ],
] as const)("two runs that store %s mask only the random values", ([, one, other, expected]) => {
  const varying = createVaryingValues();
  expect(compareSteps(insert(one), insert(other), varying, tables)).toBeUndefined();
  const masked = parseRows(one)[0]?.map((value, index) =>
    maskValue(value, getColumnMask(varying.columns, toColumnKey(1, index + 1))),
  );
  expect(masked).toEqual(expected);
});

test.for([
  ["in its own step", "select"],
  ["in the step that unblocks it", "commit"],
] as const)("a response that varies %s masks only its own statement", ([, stepText]) => {
  const varying = createVaryingValues();
  compareSteps(select("a 1", stepText), select("a 2", stepText), varying, tables);
  const show = (text: string) => toRaceResponse(text, createResponse("a 1"), varying);
  expect(varying.columns).toEqual(new Set());
  expect(show("select")).toMatchObject({ rows: [["a", varies]] });
  expect(show("commit")).toMatchObject({ rows: [["a", "1"]] });
});

test.for([
  ["a token", "a x", "a y", varies],
  ["a part of a document", 'a {"id":1,"n":0}', 'a {"id":2,"n":0}', '{"id": "(varies)", "n": 0}'],
] as const)(
  "once the committed values of %s differ, every response masks it and differs in nothing",
  ([, one, other, expected]) => {
    const varying = createVaryingValues();
    const compare = () => findDifference(select(one), select(other), varying, tables);
    expect(compare()).toBe("values");
    compareSteps(insert(one), insert(other), varying, tables);
    expect(compare()).toBe("nothing");
    expect(toRaceResponse("select", createResponse(one), varying)).toMatchObject({
      rows: [["a", expected]],
    });
  },
);
