import { readFileSync } from "node:fs";
import { renderBands } from "@receipts/astro/views/admission/bands.ts";
import { languages } from "@receipts/formats/site/languages.ts";
import { admissionSchema } from "@receipts/formats/solver/admission.ts";
import { renderHtml } from "@receipts/markup/html.ts";
import type { Markup } from "@receipts/markup/markup.ts";
import { describe, expect, test } from "vitest";
import { admit } from "yichus";
import { admissionMessages } from "../../i18n/en/admission.ts";
import { approveInArrivalOrder, listBalanceSteps } from "./balance-steps.ts";
import { decideTransfers, extractBatch, findViolatingOrder, type Transfer } from "./decide.ts";
import {
  renderEscrowChart,
  renderEscrowStatus,
  renderTransferVerdict,
} from "./lock-free-figure.ts";

const sources = new URL("../../../content/demos/admission/", import.meta.url);
const readSource = (name: string) => readFileSync(new URL(name, sources), "utf8");
const program = ["ledger.bosatsu", "ledger.spec.bosatsu", "ledger_handlers.bosatsu"].map(
  (path) => ({
    path,
    text: readSource(path),
  }),
);
const accepted = new URL("../../../accepted/admission/escrow/admission.json", import.meta.url);
const admission = admissionSchema.parse(JSON.parse(readFileSync(accepted, "utf8")));
const { accounts, transfers } = extractBatch(admission);

/** Variants of the sample batch, with amounts that fall on both sides of each limit. */
const variedBatches: readonly (readonly Transfer[])[] = Array.from({ length: 12 }, (_, step) =>
  transfers.map((transfer, index) => ({
    ...transfer,
    amount: 5 + ((transfer.amount + step * (index + 3) * 5) % 120),
  })),
);

test("decideTransfers, the page's simplified admission algorithm, admits the same transfers as the solver", async () => {
  for (const batch of [transfers, ...variedBatches]) {
    const operations = batch.map(({ id, from, to, amount }) => ({
      id,
      operation: "transfer",
      input: { source: from, target: to, amount },
    }));
    const result = await admit({ sources: program, batch: operations, explain: false });
    if (!result.ok) throw new Error(result.printed);
    const admitted = decideTransfers(accounts, batch).filter(
      ({ violation }) => violation === undefined,
    );
    expect(result.admitted).toEqual(admitted.map(({ id }) => id));
  }
});

test("a deferred transfer violates its account's limit when run in the order that findViolatingOrder returns", () => {
  expect.hasAssertions();
  for (const batch of [transfers, ...variedBatches]) {
    const decisions = decideTransfers(accounts, batch);
    for (const forced of decisions.filter(({ violation }) => violation !== undefined)) {
      const balances = new Map(accounts.map(({ name, initial }) => [name, initial]));
      for (const { from, to, amount } of findViolatingOrder(decisions, forced)) {
        balances.set(from, (balances.get(from) ?? 0) - amount);
        balances.set(to, (balances.get(to) ?? 0) + amount);
      }
      const account = accounts.find(({ name }) => name === forced.violation?.account);
      const balance = balances.get(account?.name ?? "") ?? 0;
      const isLimitViolated =
        balance < (account?.minBalance ?? 0) || balance > (account?.maxBalance ?? balance);
      expect(isLimitViolated, `${forced.id} leaves ${balance}`).toBe(true);
    }
  }
});

test("the chart labels a deferral as short of a floor, or over a cap", () => {
  const chart = renderEscrowChart({ language: "en", accounts, transfers, forced: undefined });
  expect(renderHtml(chart)).toMatch(/t4: 10 short.*t6: 5 over/);
});

test("as the article says, t6 fits in arrival order only if t5 runs", () => {
  const withoutT5 = transfers.filter(({ id }) => id !== "t5");
  expect(approveInArrivalOrder(accounts, transfers)).toContain("t6");
  expect(approveInArrivalOrder(accounts, withoutT5)).not.toContain("t6");
});

test.for([
  ["arrival order", undefined, [180, 165, 190, 150]],
  ["arrival order", "t5", [180, 180, 205, 165]],
  ["escrow", undefined, [180, 165, 165, 125]],
  ["escrow", "t5", [180, 180, 180, 140]],
] as const)(
  "with %s and the failed transfer %s, D's balances are %j",
  ([method, failedId, balances]) => {
    const account = accounts.find(({ name }) => name === "D") ?? expect.unreachable();
    const approved =
      method === "escrow" ? admission.admitted : approveInArrivalOrder(accounts, transfers);
    expect(
      listBalanceSteps(account, transfers, approved, failedId).map(({ after }) => after),
    ).toEqual(balances);
  },
);

describe.each(languages)("the lock-free admission figure in %s", (language) => {
  test("shows the number of admitted transfers, and a failure once a deferred transfer is forced", () => {
    const batch = { language, accounts, transfers, forced: undefined };
    const { length } = admission.admitted;
    expect(renderHtml(renderEscrowStatus(batch))).toContain(String(length));
    const deferredId = admission.operations.find(({ verdict }) => verdict !== "admitted")?.id ?? "";
    expect(renderHtml(renderTransferVerdict(batch, deferredId))).toMatch(
      /^<span class="mark deferred">(deferred|見送り)<.*data-force/,
    );
    const forced = { ...batch, forced: deferredId };
    expect(renderHtml(renderTransferVerdict(forced, deferredId))).not.toContain("mark deferred");
    expect(renderHtml(renderEscrowStatus(forced))).toContain("mark bad");
    expect(renderHtml(renderEscrowChart(forced))).toMatch(/class="violation"[^>]*>\u221210</);
    expect(renderHtml(renderEscrowChart(batch))).not.toContain("violation");
  });

  test("labels the bands and deferrals as the chart of the solver's result does", () => {
    const listLabels = (view: Markup) =>
      new Set(renderHtml(view).match(/(?<=class="(?:value|end|refusal)"[^>]*>)[^<]+/g));
    const labels = listLabels(renderBands(admission, admissionMessages[language], "solver"));
    expect([...labels]).toEqual(expect.arrayContaining(["200", "70", "180"]));
    const figure = renderEscrowChart({ language, accounts, transfers, forced: undefined });
    expect(listLabels(figure)).toEqual(labels);
  });
});
