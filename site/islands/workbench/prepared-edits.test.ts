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
] as const)("the edit %s causes model drift at the first operation", async (edit, drift) => {
  const { replay } = await admitWithEdit(edit);
  expect(replay.drift).toMatchObject({ ...drift, step: 1 });
  expect(replay.drift.position).toMatchObject({ path: handlers.path, line: 19 });
});

test("deleting the handler's guard does not change the result, because the guard rejects none of the admitted operations", async () => {
  const { sources: _, ...published } = await admitWithEdit(undefined);
  const { sources: __, ...edited } = await admitWithEdit("delete-the-guard");
  expect(edited).toEqual(published);
});

test("throws if the handlers do not contain the text to replace", () => {
  expect(() => applyPreparedEdit("package A", "credit-twice")).toThrow("does not stand once");
});
