import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { admit } from "yichus";
import { applyPreparedEdit, type PreparedEdit } from "./prepared-edits.ts";

const demo = new URL("../../../content/demos/admission/", import.meta.url);
const read = (path: string) => ({ path, text: readFileSync(new URL(path, demo), "utf8") });
const handlers = read("ledger_handlers.bosatsu");

async function admitWithEdit(edit: PreparedEdit | undefined) {
  const text = edit === undefined ? handlers.text : applyPreparedEdit(handlers.text, edit);
  const result = await admit({
    sources: [read("ledger.bosatsu"), read("ledger.spec.bosatsu"), { ...handlers, text }],
    batch: read("batch-sample.json"),
  });
  if (!result.ok) throw new Error(result.printed);
  return JSON.parse(result.document);
}

test.each([
  ["credit-twice", { id: "t1", key: "D", expected: "180", got: "210" }],
  ["drop-the-debit", { id: "t1", key: "A", expected: "170", got: "200" }],
] as const)(
  "the predefined handler edit %s is reported as a mismatch with the specification at the first operation",
  async (edit, drift) => {
    const { replay } = await admitWithEdit(edit);
    expect(replay.drift).toMatchObject({ ...drift, step: 1 });
    expect(replay.drift.position).toMatchObject({ path: handlers.path, line: 19 });
  },
);

test("deleting the handler's precondition check does not change the result, because every admitted operation satisfies it", async () => {
  const { sources: _, ...published } = await admitWithEdit(undefined);
  const { sources: __, ...edited } = await admitWithEdit("delete-the-guard");
  expect(edited).toEqual(published);
});

test("applyPreparedEdit throws if the handler source does not contain the text to replace", () => {
  expect(() => applyPreparedEdit("package A", "credit-twice")).toThrow("does not stand once");
});
