import { listAmountFields } from "@receipts/astro/views/admission/amount-fields.ts";
import { renderBands } from "@receipts/astro/views/admission/bands.ts";
import { createEnglishText } from "@receipts/astro/views/admission/english.ts";
import { createJapaneseText } from "@receipts/astro/views/admission/japanese.ts";
import { buildOperationTable } from "@receipts/astro/views/admission/operation-table.ts";
import { renderVerdictTable } from "@receipts/astro/views/admission/verdict-table.ts";
import { createMarker } from "@receipts/astro/views/mark-numbers.ts";
import { runInMemory } from "@receipts/command-line/run-in-memory.ts";
import { decodeAdmission } from "@receipts/formats/solver/admission.ts";
import { parseHTML } from "linkedom";
import { describe, expect, test } from "vitest";
import { yichus } from "yichus/command-line.ts";
import { extractBatch } from "../../site/views/escrow/decide.ts";

// Draws what the browser's solver decides from JSON rules and CSV files.

const floor = { "no overdraft": { atLeast: 0 } };
const fee = { takes: ["card"], adds: ["'fees'"], amount: "fee" };
const pay = { legs: [{ takes: ["card"], adds: ["shop"], amount: "amount" }, fee] };
const buy = { takes: ["show", "customer"], amount: "tickets" };
const manyOrders = Array.from({ length: 500 }, (_, index) => `order-${index},friday,ann,1`);

/** `rows` are parts of the table of verdicts, and `labels` are texts of the chart. */
const cases = [
  {
    name: "a fee",
    rules: { operations: { pay }, limits: floor },
    state: "card,100\nshop,0\nfees,0",
    batch: "id,card,shop,amount,fee\np1,card,shop,60,7",
    rows: ["p1|card|shop|60|7|admitted"],
    labels: ["33", "7", "60"],
  },
  {
    name: "decimals and two types of operation",
    rules: { operations: { pay, fill: { adds: ["card"], amount: "amount" } }, limits: floor },
    state: "card,100\nshop,0\nfees,0",
    batch:
      "id,operation,card,shop,amount,fee\np1,pay,card,shop,60.5,7\np2,fill,card,,3,\np3,pay,card,shop,60,0.25",
    flags: ["--scale", "2"],
    rows: ["p1|pay|card −67.50;shop +60.50;fees +7.00|admitted", "by 27.75 if it ran after p1"],
    labels: ["100.00", "32.50", "floor 0.00", "p3: 27.75 short"],
  },
  {
    name: "decimals, a bounded sum, and operations that are undecided or fit in no order",
    rules: {
      operations: { pay: { ...pay, notes: ["till"] } },
      limits: { ...floor, float: { atLeast: 0, sumOf: ["card", "fees"] } },
    },
    state: "card,120.50\nshop,0\nfees,0",
    batch:
      "id,card,shop,amount,fee,till\na,card,shop,70,1,\nb,card,kiosk,1,0.5,100\nc,card,shop,-5,0,7\nd,card,shop,1500,22.50,",
    flags: ["--scale", "2"],
    rows: [
      "a|card −71.00;shop +70.00;fees +1.00|admitted",
      "b|card: card;shop: kiosk;amount: 1.00;fee: 0.50;till: 100|inconclusive\nunknown key: there is no key kiosk.",
      "c|card: card;shop: shop;amount: −5.00;fee: 0.00;till: 7|refused",
      "d would put card below its floor (no overdraft) even on its own, and by 1473.00 together with a",
    ],
    labels: ["49.50", "d: 1473.00 short"],
  },
  {
    name: "several keys with long names and different sizes",
    rules: { operations: { buy }, limits: floor },
    state: "the late show on Friday <b>,100000\nconstructor,4",
    batch:
      "id,show,customer,tickets\no1,the late show on Friday <b>,constructor,3\no2,the late show on Friday <b>,constructor,2",
    rows: [
      "o2|the late show on Friday <b>|constructor|2|deferred",
      "put constructor below its floor",
    ],
    labels: ["the late show on Friday <b>", "99997", "1", "o2: 1 short"],
  },
  {
    name: "500 operations",
    rules: { operations: { buy }, limits: floor },
    state: "friday,400\nann,1000",
    batch: ["id,show,customer,tickets", ...manyOrders].join("\n"),
    rows: ["order-399|friday|ann|1|admitted", "order-499|friday|ann|1|deferred"],
    labels: ["and 92 more deferred", "debits: order-0 1, order-1 1, 398 more"],
  },
];

describe.for(cases)(
  "the views of a result with $name",
  async ({ rules, state, batch, flags = [], rows, labels }) => {
    const files = [
      { name: "rules.json", text: JSON.stringify(rules) },
      { name: "state.csv", text: `key,balance\n${state}\n` },
      { name: "batch.csv", text: `${batch}\n` },
    ];
    const args = [
      "admit",
      "rules.json",
      "--batch=batch.csv",
      "--state=state.csv",
      "--result=a.json",
      ...flags,
    ];
    const result = await runInMemory(yichus, { args, files }, {});
    const text = result.files[0]?.text ?? expect.unreachable(result.stderr);
    const admission = decodeAdmission(text);
    const marker = createMarker("run", { name: "a.json", bytes: Buffer.from(text) });
    const amountFields = listAmountFields(JSON.stringify(rules));
    const [english, japanese] = [createEnglishText, createJapaneseText].map((create) => {
      const messages = create((name) => name);
      const views = [
        renderVerdictTable({ ...admission, amountFields }, messages, () => undefined),
        renderBands(admission, messages, "b"),
      ];
      return parseHTML(`<div>${marker.render(views)}</div>`).document;
    });
    const select = (selector: string, page = english) => [
      ...(page?.querySelectorAll(selector) ?? []),
    ];

    test("list each operation with its verdict", () => {
      const lines = select(".verdicts tr").map((row) =>
        [...row.children]
          .map((cell) =>
            [...cell.childNodes]
              .map((part) => part.textContent)
              .join(cell.querySelector("div") ? ";" : ""),
          )
          .join("|"),
      );
      for (const row of rows) expect(lines.join("\n")).toContain(row);
    });

    test("list only the keys of an undecided operation if the decimals of its input are unknown", () => {
      const { rows } = buildOperationTable(admission);
      for (const { operation, cells } of rows.filter((it) => !("path" in it.operation)))
        expect(cells).toEqual([operation.footprint]);
    });

    test("label the bands with the solver's amounts", () => {
      expect(select("svg text").map((label) => label.textContent)).toEqual(
        expect.arrayContaining(labels),
      );
    });

    test("mark every amount of the table of bands for the audit, in both languages", () => {
      for (const page of [english, japanese])
        expect(select(".intervals td.number > [data-receipts-mark]", page)).toHaveLength(
          admission.keys.length * 4,
        );
    });

    test("are not drawn by the site's figure of plain transfers", () => {
      expect(() => extractBatch(admission, "post.mdx:7")).toThrow(/^post\.mdx:7: .*<EscrowBands>/);
    });
  },
);
