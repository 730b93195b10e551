import { readFileSync } from "node:fs";
import { decodeAdmission } from "@receipts/formats/solver/admission.ts";
import { expect, test } from "vitest";
import { admit } from "yichus";
import { toAdmissionView } from "../../workers/admission-view.ts";
import { generateBatch } from "./generate-batch.ts";
import { type Lesson, listLessons } from "./lesson.ts";
import { applyPreparedEdit } from "./prepared-edits.ts";
import { defaultGeneratorParams } from "./settings.ts";
import type { InputChange } from "./texts.ts";

const demo = new URL("../../../content/demos/admission/", import.meta.url);
const read = (path: string) => ({ path, text: readFileSync(new URL(path, demo), "utf8") });
const published = read("ledger_handlers.bosatsu");
const withoutGuard = applyPreparedEdit(published.text, "delete-the-guard");
const paritySpec = "ledger_parity.spec.bosatsu";
const createBatch = (amount: number) =>
  JSON.stringify([
    { id: "t1", operation: "transfer", input: { source: "A", target: "B", amount } },
  ]);

type Inputs = {
  readonly handlers?: string;
  readonly spec?: string;
  readonly batch?: string;
  readonly changes?: readonly InputChange[];
};

test.each<readonly [string, Inputs, readonly Lesson[]]>([
  ["the sample", {}, []],
  ["a handler without the guard", { handlers: withoutGuard }, ["guard not needed"]],
  [
    "a guard that is commented out",
    { handlers: published.text.replace("if now.permits(request):", "# $&\n  if True:") },
    ["guard not needed"],
  ],
  ["no guard and a negative amount", { handlers: withoutGuard, batch: createBatch(-40) }, []],
  ["no guard and nothing admitted", { handlers: withoutGuard, batch: createBatch(900) }, []],
  ["no guard and an edited spec", { handlers: withoutGuard, changes: ["spec"] }, []],
  ["the parity rule", { spec: paritySpec }, ["within search bound"]],
  [
    "the parity rule and a batch that is generated with the default settings",
    { spec: paritySpec, batch: generateBatch(defaultGeneratorParams) },
    ["beyond search bound"],
  ],
  [
    "the parity rule and more transfers than any bound allows",
    {
      spec: paritySpec,
      batch: generateBatch({ ...defaultGeneratorParams, count: 80, hotShare: 100 }),
    },
    ["beyond any search bound"],
  ],
])("the workbench lists the lessons of %s", async (_, inputs, expected) => {
  const { handlers = published.text, spec = "ledger.spec.bosatsu", batch, changes = [] } = inputs;
  const result = await admit({
    sources: [read("ledger.bosatsu"), read(spec), { ...published, text: handlers }],
    batch: batch === undefined ? read("batch-sample.json") : { path: "batch.json", text: batch },
    lints: "warn",
  });
  if (!result.ok) throw new Error(result.printed);
  const { admission } = toAdmissionView(decodeAdmission(result.document));
  expect(listLessons(admission, handlers, changes)).toEqual(expected);
});
