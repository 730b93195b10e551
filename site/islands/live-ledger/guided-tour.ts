import type { JournalKind } from "@receipts/formats/ledger/ledger-values.ts";
import type { SnapshotJournal } from "@receipts/formats/ledger/snapshot.ts";
import { createVerdictBadge } from "@receipts/markup/markup.ts";
import { type Content, element, line } from "../widget/elements.ts";
import {
  type CorruptionName,
  corruptions,
  type TamperingName,
  tamperingStatements,
} from "./corruptions.ts";
import { createUuid } from "./events.ts";
import { createCollapsibleSection } from "./layout.ts";
import { messages } from "./messages.ts";
import { createActionArea, type LedgerState, type RecordResult } from "./state.ts";
import { createSqlBox, renderStatementResult } from "./statement-result.ts";
import { type TourStepName, tourStepNames, unfoldedStepCount } from "./steps.ts";
import { rebuildBalances, verifyLedger } from "./verification.ts";
import { recordWriteOff } from "./write-off.ts";

/** The outcome of a step of the guided tour, and whether it matches the step's prediction. */
type StepOutcome = { readonly lines: Content; readonly matchesPrediction: boolean };

type TourStep = (page: LedgerState) => Promise<StepOutcome>;

/**
 * Creates the guided tour. Each step shows a prediction, performs an action on the ledger, and reports whether the
 * prediction came true.
 */
export function createTourSection(page: LedgerState): HTMLElement {
  const steps = tourStepNames.map((name) => {
    const { title, action: label, prediction } = messages.steps[name];
    const { result, createActionButton } = createActionArea(page);
    const perform = async () => {
      const { lines, matchesPrediction } = await tourSteps[name](page);
      const verdict = matchesPrediction
        ? createVerdictBadge("good", messages.asPredicted)
        : createVerdictBadge("bad", messages.notAsPredicted);
      return [element("p", "verdict", verdict), lines];
    };
    const text = [line(element("b", "", title)), element("p", "soft", prediction)];
    return element(
      "li",
      "",
      text,
      createActionButton(label, perform, { "data-step": name }),
      result,
    );
  });
  const foldedSteps = steps.slice(unfoldedStepCount);
  return element(
    "section",
    "story",
    element("h3", "", messages.tourTitle),
    line(messages.tourIntro),
    element("ol", "", steps.slice(0, unfoldedStepCount)),
    createCollapsibleSection(
      messages.moreSteps(foldedSteps.length),
      element("ol", { start: unfoldedStepCount + 1 }, foldedSteps),
    ),
  );
}

const tourSteps: Readonly<Record<TourStepName, TourStep>> = {
  spend: (page) => recordDinner(page, { type: "expense.created", version: 1 }, "7000"),
  amend: (page) => recordDinner(page, { type: "expense.amended", version: 2 }, "7600"),
  remove: async (page) => {
    const expense = findDinner(page, 2);
    if (expense === undefined) return reportMissingStep("amend");
    const recordResult = await page.record({ type: "expense.deleted", expense, version: 2 });
    return expectJournals(recordResult, ["EXPENSE_REVERSAL"]);
  },
  settle: async (page) => {
    const { jonas, mika } = getMemberIds(page);
    const recordResult = await page.record({
      type: "settlement.recorded",
      settlement: createUuid(),
      from: jonas,
      to: mika,
      date: tourDate,
      amount: { currency: "JPY", minor: "1000" },
    });
    return expectJournals(recordResult, ["SETTLEMENT"]);
  },
  unsettle: async (page) => {
    const { jonas, mika } = getMemberIds(page);
    const payment = page
      .view()
      .currentState.settlements.find(
        (entry) => entry.from === jonas && entry.to === mika && !entry.reversed,
      );
    if (payment === undefined) return reportMissingStep("settle");
    const { settlement } = payment;
    return expectJournals(await page.record({ type: "settlement.reversed", settlement }), [
      "SETTLEMENT_REVERSAL",
    ]);
  },
  forgive: async (page) => {
    const { jonas: debtor, mika: creditor } = getMemberIds(page);
    const writeOff = { debtor, creditor, amount: "500", currency: "JPY", date: tourDate };
    return expectJournals(await recordWriteOff(page, writeOff), ["WRITE_OFF"]);
  },
  rewrite: (page) => expectRejection(page, "update"),
  force: (page) => expectRejection(page, "owner"),
  drift: (page) => expectCorruptionDetected(page, "balance"),
  heal: async (page) => {
    const { lines, changed, isClean } = await rebuildBalances(page);
    return { lines, matchesPrediction: changed > 0 && isClean };
  },
  forge: (page) => expectCorruptionDetected(page, "moved"),
  remains: async (page) => {
    const { lines, changed, isClean } = await rebuildBalances(page);
    return { lines, matchesPrediction: changed === 0 && !isClean };
  },
};

const dinnerTitle = "Dinner at the station";
const tourDate = "2026-10-22";

/** Returns the ids of the group's first three members. */
function getMemberIds(page: LedgerState) {
  const [asha = "", jonas = "", mika = ""] = page.group().members.map(({ member }) => member);
  return { asha, jonas, mika };
}

function findDinner(page: LedgerState, version: number): string | undefined {
  return page
    .view()
    .currentState.expenses.find((entry) => entry.title === dinnerTitle && entry.version === version)
    ?.expense;
}

/** Records or amends a dinner with two payers, shared 1:1:2. */
async function recordDinner(
  page: LedgerState,
  eventHeader: { readonly type: string; readonly version: number },
  paidByAsha: string,
): Promise<StepOutcome> {
  const isFirst = eventHeader.version === 1;
  const expense = isFirst ? createUuid() : findDinner(page, eventHeader.version - 1);
  if (expense === undefined) return reportMissingStep("spend");
  const { asha, jonas, mika } = getMemberIds(page);
  const total = (BigInt(paidByAsha) + 5000n).toString();
  const recordResult = await page.record({
    ...eventHeader,
    expense,
    date: tourDate,
    title: dinnerTitle,
    total: { currency: "JPY", minor: total },
    paidBy: [
      { member: asha, minor: paidByAsha },
      { member: jonas, minor: "5000" },
    ],
    split: {
      mode: "shares",
      shares: [
        { member: asha, weight: "1" },
        { member: jonas, weight: "1" },
        { member: mika, weight: "2" },
      ],
    },
  });
  return expectJournals(recordResult, isFirst ? ["EXPENSE"] : ["EXPENSE_REVERSAL", "EXPENSE"]);
}

function expectJournals(
  { lines, journals }: RecordResult,
  kinds: readonly JournalKind[],
): StepOutcome {
  const actualKinds = journals.map(({ kind }) => kind);
  return {
    lines,
    matchesPrediction: actualKinds.join() === kinds.join() && journals.every(isBalanced),
  };
}

function isBalanced({ postings }: SnapshotJournal): boolean {
  return postings.reduce((sum, { minor }) => sum + minor, 0n) === 0n;
}

async function reportMissingStep(requiredStep: TourStepName): Promise<StepOutcome> {
  return {
    lines: [line(messages.runStepFirst(tourStepNames.indexOf(requiredStep) + 1))],
    matchesPrediction: false,
  };
}

async function expectRejection(page: LedgerState, name: TamperingName): Promise<StepOutcome> {
  const { as, sql, state } = tamperingStatements[name];
  const response = await page.session.send({ tag: "statements", as, sql });
  return {
    lines: [...renderStatementResult(response), createSqlBox(sql)],
    matchesPrediction: !response.ok && response.sqlstate === state,
  };
}

async function expectCorruptionDetected(
  page: LedgerState,
  name: CorruptionName,
): Promise<StepOutcome> {
  const { sql, failingChecks } = corruptions[name];
  await page.session.perform({ tag: "statements", as: "owner", sql });
  await page.refresh();
  const { lines, failedChecks } = await verifyLedger(page);
  return {
    lines: [lines, createSqlBox(sql)],
    matchesPrediction: failedChecks.join() === failingChecks.join(),
  };
}
