import { readFileSync } from "node:fs";
import { reasonNames } from "@receipts/astro/views/admission/japanese.ts";
import { renderVerdictTable } from "@receipts/astro/views/admission/verdict-table.ts";
import {
  type Admission,
  type AdmissionOperation,
  decodeAdmission,
} from "@receipts/formats/solver/admission.ts";
import { streamAdmissionJson } from "@receipts/formats/solver/encode-admission.ts";
import { renderHtml } from "@receipts/markup/html.ts";
import type { RichText } from "@receipts/markup/rich-text.ts";
import { expect, test } from "vitest";
import { type AdmissionMessages, admissionMessages } from "../../site/i18n/en/admission.ts";
import { toJapaneseName } from "../../site/i18n/ja/model-names.ts";
import { admit } from "../../solver/admission/admit.ts";
import {
  generateCaseBatch,
  generateCaseSources,
} from "../../solver/admission/cases/bosatsu-case.testing.ts";
import { type DemoFiles, replaceInFile } from "../../solver/admission/cases/demo.testing.ts";
import { readKnownAnswers } from "../../solver/admission/cases/known-answers.testing.ts";
import { formatAdmissionLines } from "../../solver/admission/result/format-report.ts";
import type { Source } from "../../solver/bosatsu/tree/source.ts";

// The reason why an operation was not admitted appears in the terminal, in the result file, and on a web page in two
// languages. These tests compare those versions for every test case with a known answer and for the demo's batches.

type ExplanationCase = {
  readonly name: string;
  readonly sources: readonly Source[];
  readonly batch: Source;
  readonly searchBound: number;
};

const cases = readFileSync("solver/admission/cases/cases.jsonl", "utf8");
const knownAnswerCases = readKnownAnswers(cases)
  .filter(({ expected }) => !("error" in expected))
  .map((knownAnswer): ExplanationCase => {
    const batch = { path: "batch.json", text: generateCaseBatch(knownAnswer) };
    const { searchBound } = knownAnswer.problem;
    return {
      name: knownAnswer.name,
      sources: generateCaseSources("Case", knownAnswer),
      batch,
      searchBound,
    };
  });

const read = (name: string) => readFileSync(`content/demos/admission/${name}`, "utf8");
const handlersFile = "ledger_handlers.bosatsu";

function createDemoCase(
  name: string,
  batch: string,
  spec: string,
  edit = (files: DemoFiles) => files,
): ExplanationCase {
  const files = edit(
    new Map(["ledger.bosatsu", spec, handlersFile].map((file) => [file, read(file)])),
  );
  const sources = Array.from(files, ([path, text]) => ({ path, text }));
  return { name, sources, batch: { path: batch, text: read(batch) }, searchBound: 8 };
}

const limitsSpec = "ledger.spec.bosatsu";
const paritySpec = "ledger_parity.spec.bosatsu";
const sampleBatch = "batch-sample.json";
const demos = [
  createDemoCase("bounds only", sampleBatch, limitsSpec),
  createDemoCase("bounds and a parity invariant", sampleBatch, paritySpec),
  createDemoCase("a batch larger than the search bound", "batch-24.json", paritySpec),
  createDemoCase("a handler that credits twice", sampleBatch, limitsSpec, (files) =>
    replaceInFile(files, handlersFile, ".add(amount))", ".add(amount).add(amount))"),
  ),
  createDemoCase("a declared effect without a write", sampleBatch, limitsSpec, (files) =>
    replaceInFile(files, handlersFile, "_ <- accounts.write(now).bind()", "_ = now"),
  ),
  createDemoCase("a write without a declared effect", sampleBatch, limitsSpec, (files) => {
    const reset = "def reset(_: Int) -> IO[Unit]: accounts.write(opening)";
    const withReset = replaceInFile(files, handlersFile, "# Moves", `${reset}\n\n# Moves`);
    return replaceInFile(
      withReset,
      handlersFile,
      "(accounts, transfer)",
      "(accounts, transfer, reset)",
    );
  }),
];

type Explanation = {
  readonly name: string;
  readonly admission: Admission;
  readonly lines: readonly string[];
};

/** Returns the result as its file stores it, and the lines that `--explain` appends. */
async function explainCase({
  name,
  sources,
  batch,
  searchBound,
}: ExplanationCase): Promise<Explanation> {
  const admitted = await admit({ sources, batch, options: { lints: "warn", searchBound } });
  if (admitted.admission === undefined) throw new Error(`${name} was rejected`);
  const text = async (explain: boolean) =>
    [...(await formatAdmissionLines(admitted.admission, explain))].join("");
  const lines = (await text(true)).slice((await text(false)).length).split("\n");
  const admission = decodeAdmission([...streamAdmissionJson(admitted.admission)].join(""));
  return { name, admission, lines: lines.filter((line) => line !== "") };
}

const explanations = await Promise.all([...knownAnswerCases, ...demos].map(explainCase));
const [en, ja] = [admissionMessages.en, admissionMessages.ja];

test.each(explanations)(
  "$name: the terminal and the page give the same explanation",
  ({ admission, lines }) => {
    const reasons = admission.operations.flatMap((operation) =>
      en
        .explainVerdict(operation, admission)
        .map(() => (operation.verdict === "inconclusive" ? operation.reason : "")),
    );
    const explained = [
      ...admission.operations.flatMap((operation) => en.explainVerdict(operation, admission)),
      ...en.independence(admission),
    ];
    expect(explained.map((text) => toPlainText([text]))).toEqual(
      lines.map((line, index) => line.replace(/^.*? is inconclusive(?=:)/, reasons[index] ?? "")),
    );
  },
);

test.each(explanations)(
  "$name: in both languages, the verdict table explains each deferral in one sentence, with its invariants and shortfalls",
  ({ admission }) => {
    const { operations, replay } = withUniqueNumbers(admission);
    for (const operation of operations.filter((it) => it.verdict === "deferred")) {
      for (const messages of [en, ja]) {
        const table = renderVerdictTable({ operations: [operation], replay }, messages, String);
        const [sentence = "", ...others] = listParagraphs(renderHtml(table));
        expect(others).toEqual([]);
        expect(sentence.match(/\. |\.$|。/g)).toHaveLength(1);
        const facts = operation.why.flatMap((reason) =>
          "bound" in reason
            ? [messages.translateName(reason.bound), reason.shortfall, ...(reason.heldBy.ids ?? [])]
            : [messages.translateName(reason.property), ...reason.with],
        );
        for (const fact of facts) expect(sentence).toContain(fact);
        expect(sentence).toContain(operation.admittedIff?.amountAtMost ?? "");
      }
    }
  },
);

function listParagraphs(html: string): readonly string[] {
  return Array.from(html.matchAll(/<p>(.*?)<\/p>/gs), ([, inner = ""]) =>
    inner
      .replaceAll(/<[^>]+>/g, "")
      .replaceAll("&lt;", "<")
      .replaceAll("&gt;", ">")
      .replaceAll("&quot;", '"')
      .replaceAll("&amp;", "&"),
  );
}

test.each(explanations)(
  "$name: in both languages, each explanation matches the facts in the result file",
  ({ admission }) => {
    for (const operation of withUniqueNumbers(admission).operations) {
      const numbers = collectNumbers([operation, admission.replay.drift]);
      for (const [messages, translate] of [
        [en, String],
        [
          ja,
          (fact: string) =>
            Object.hasOwn(reasonNames, fact) ? `${reasonNames[fact]}` : toJapaneseName(fact),
        ],
      ] as const) {
        const text = toPlainText(messages.explainVerdict(operation, admission));
        const facts = listFacts(operation).map(translate);
        for (const fact of facts) expect(text).toContain(fact);
        // A rule's name may contain a number.
        const allowedNumbers = [...numbers, ...facts.flatMap((fact) => fact.match(/\d+/g) ?? [])];
        for (const number of text.match(/\d+/g) ?? []) expect(allowedNumbers).toContain(number);
      }
    }
  },
);

/** Returns the result with every number replaced by a unique one, so that none can be mistaken for another. */
function withUniqueNumbers(admission: Admission): Admission {
  const text = JSON.stringify(admission).replaceAll(
    /("\w+":)"-?\d+"/g,
    (_, name: string, index: number) => `${name}"${1_000_000 + index}"`,
  );
  return decodeAdmission(text);
}

/**
 * Returns every fact that the result file stores about why an operation was not admitted. In that file, `refused`
 * means rejected by a domain rule, `about` has the details of an inconclusive verdict, and `why` has the reasons for a
 * deferral.
 */
function listFacts(operation: AdmissionOperation): readonly string[] {
  if (operation.verdict === "admitted") return [];
  if (operation.verdict === "refused") return [operation.rule];
  if (operation.verdict === "inconclusive") {
    const { key, keys = [], operation: handler, size, bound } = operation.about;
    const details = operation.reason === "model drift" ? [] : [handler, key, ...keys, size, bound];
    return [operation.reason, ...details.filter((fact) => fact !== undefined).map(String)];
  }
  const admissibleRange = [
    operation.admittedIff?.amountAtLeast,
    operation.admittedIff?.amountAtMost,
  ];
  const reasonFacts = operation.why.flatMap((reason) => {
    const repair = reason.repair?.ids ?? [];
    if (!("bound" in reason)) return [reason.property, ...reason.with, ...repair];
    const { bound, key, limit, headroom, need, shortfall, heldBy, admissibleIf } = reason;
    const reserved = heldBy.upTo === 0 ? [] : [heldBy.total, ...(heldBy.ids ?? [])];
    const amounts = [limit, headroom, need, shortfall, admissibleIf.amountAtMost];
    return [bound, key, ...amounts, ...reserved, ...repair];
  });
  return [...reasonFacts, ...admissibleRange.filter((end) => typeof end === "string")];
}

/**
 * Returns every number in the value. It also returns each bound's initial headroom, which is the distance between the
 * initial value and the limit.
 */
function collectNumbers(value: unknown): ReadonlySet<string> {
  const text = JSON.stringify(value);
  const pairs = text.matchAll(/"limit":"(\d+)","initial":"(\d+)"/g);
  const initialHeadrooms = Array.from(pairs, ([, limit, initial]) =>
    Math.abs(Number(initial) - Number(limit)),
  );
  return new Set([...(text.match(/\d+/g) ?? []), ...initialHeadrooms.map(String)]);
}

test.each(explanations)(
  "$name: both languages name the keys whose outcome depends on the order",
  ({ admission }) => {
    const keys = admission.keys.filter(dependsOnOrder);
    for (const messages of [en, ja]) {
      const messagesByKey = messages
        .independence(admission)
        .map((fragment) => toPlainText([fragment]));
      expect(messagesByKey).toHaveLength(keys.length);
      for (const [index, { key, initial, independentIff }] of keys.entries()) {
        const { initialAtLeast, initialAtMost } = independentIff ?? {};
        for (const fact of [key, initial, initialAtLeast, initialAtMost]) {
          expect(messagesByKey[index]).toContain(fact ?? "");
        }
      }
    }
  },
);

function dependsOnOrder({ initial, independentIff }: Admission["keys"][number]): boolean {
  if (independentIff === undefined) return false;
  const { initialAtLeast, initialAtMost } = independentIff;
  const start = BigInt(initial);
  return start < BigInt(initialAtLeast ?? initial) || start > BigInt(initialAtMost ?? initial);
}

function toPlainText(fragments: ReturnType<AdmissionMessages["explainVerdict"]>): string {
  const text = (part: RichText[number]) => (typeof part === "string" ? part : part.strong);
  return fragments.flat().map(text).join("");
}

test("the cases cover every kind of rejection", () => {
  const kinds = explanations.flatMap(({ admission }) =>
    admission.operations.flatMap(listRejectionKinds),
  );
  expect([...new Set(kinds)].toSorted()).toEqual([
    "credits",
    "debits",
    "initial state violates cap D",
    "initial state violates even D",
    "initial state violates pair",
    "initial state violates solvent",
    "model drift",
    "no implementing write",
    "property",
    "search bound exhausted",
    "unclassified write",
    "unknown key",
  ]);
});

function listRejectionKinds(operation: AdmissionOperation): readonly string[] {
  if (operation.verdict === "inconclusive") return [operation.reason];
  if (operation.verdict === "admitted") return [];
  if (operation.verdict === "refused") return [operation.verdict];
  return operation.why.map((reason) => ("bound" in reason ? reason.heldBy.side : "property"));
}
