import type { BookJournal } from "@receipts/formats/ledger/book.ts";
import type { JournalKind } from "@receipts/formats/ledger/ledger-values.ts";
import { mark } from "../../markup/markup.ts";
import { type Content, element, line } from "../widget/elements.ts";
import { answerLines, sqlBox } from "./answers.ts";
import { newId } from "./events.ts";
import { type SabotageName, sabotages, type Tampering, tamperingStatements } from "./sabotage.ts";
import { actionArea, type LedgerState, type Recorded } from "./state.ts";
import { type StepName, stepNames } from "./steps.ts";
import { rebuildBalances, verifyLedger } from "./verifying.ts";
import { words } from "./words.ts";

/** The outcome of a step, and whether it matches the prediction. */
type Outcome = { readonly lines: Content; readonly asPredicted: boolean };

type Step = (page: LedgerState) => Promise<Outcome>;

/** Creates the guided steps. Each predicts its outcome and then checks the prediction. */
export function storyPart(page: LedgerState): HTMLElement {
  const steps = stepNames.map((name) => {
    const { title, action: label, prediction } = words.steps[name];
    const { result, action } = actionArea(page);
    const perform = async () => {
      const { lines, asPredicted } = await storySteps[name](page);
      const verdict = asPredicted ? mark("good", words.yes) : mark("bad", words.no);
      return [element("p", "verdict", verdict), lines];
    };
    const text = [line(element("b", "", title)), element("p", "soft", prediction)];
    return element("li", "", text, action(label, perform, { "data-step": name }), result);
  });
  const heading = element("h3", "", words.things);
  return element("section", "story", heading, line(words.thingsIntro), element("ol", "", steps));
}

const storySteps: Readonly<Record<StepName, Step>> = {
  spend: (page) => recordDinner(page, { type: "expense.created", version: 1 }, "7000"),
  amend: (page) => recordDinner(page, { type: "expense.amended", version: 2 }, "7600"),
  remove: async (page) => {
    const expense = dinnerOf(page, 2);
    if (expense === undefined) return missing("amend");
    const recorded = await page.record({ type: "expense.deleted", expense, version: 2 });
    return expectJournals(recorded, ["EXPENSE_REVERSAL"]);
  },
  settle: async (page) => {
    const { jonas, mika } = people(page);
    const recorded = await page.record({
      type: "settlement.recorded",
      settlement: newId(),
      from: jonas,
      to: mika,
      ...yen("1000"),
    });
    return expectJournals(recorded, ["SETTLEMENT"]);
  },
  unsettle: async (page) => {
    const { jonas, mika } = people(page);
    const payment = page
      .view()
      .present.settlements.find((it) => it.from === jonas && it.to === mika && !it.reversed);
    if (payment === undefined) return missing("settle");
    const { settlement } = payment;
    return expectJournals(await page.record({ type: "settlement.reversed", settlement }), [
      "SETTLEMENT_REVERSAL",
    ]);
  },
  forgive: async (page) => {
    const { jonas: debtor, mika: creditor } = people(page);
    const recorded = await page.record({
      type: "write_off.recorded",
      writeOff: newId(),
      debtor,
      creditor,
      ...yen("500"),
    });
    return expectJournals(recorded, ["WRITE_OFF"]);
  },
  rewrite: (page) => refusedAs(page, "update"),
  force: (page) => refusedAs(page, "owner"),
  drift: (page) => brokenBy(page, "balance"),
  heal: async (page) => {
    const { lines, changed, isClean } = await rebuildBalances(page);
    return { lines, asPredicted: changed > 0 && isClean };
  },
  forge: (page) => brokenBy(page, "moved"),
  remains: async (page) => {
    const { lines, changed, isClean } = await rebuildBalances(page);
    return { lines, asPredicted: changed === 0 && !isClean };
  },
};

const dinner = "Dinner at the station";
const day = "2026-10-22";

const yen = (minor: string) => ({ date: day, amount: { currency: "JPY", minor } });

/** Returns the ids of the group's first three members. */
function people(page: LedgerState) {
  const [asha = "", jonas = "", mika = ""] = page.group().members.map(({ member }) => member);
  return { asha, jonas, mika };
}

function dinnerOf(page: LedgerState, version: number): string | undefined {
  return page.view().present.expenses.find((it) => it.title === dinner && it.version === version)
    ?.expense;
}

/** Records or amends a dinner with two payers, shared 1:1:2. */
async function recordDinner(
  page: LedgerState,
  about: { readonly type: string; readonly version: number },
  ofAsha: string,
): Promise<Outcome> {
  const isFirst = about.version === 1;
  const expense = isFirst ? newId() : dinnerOf(page, about.version - 1);
  if (expense === undefined) return missing("spend");
  const { asha, jonas, mika } = people(page);
  const total = (BigInt(ofAsha) + 5000n).toString();
  const recorded = await page.record({
    ...about,
    expense,
    date: day,
    title: dinner,
    total: { currency: "JPY", minor: total },
    paidBy: [
      { member: asha, minor: ofAsha },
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
  return expectJournals(recorded, isFirst ? ["EXPENSE"] : ["EXPENSE_REVERSAL", "EXPENSE"]);
}

function expectJournals({ lines, journals }: Recorded, kinds: readonly JournalKind[]): Outcome {
  const made = journals.map(({ kind }) => kind);
  return { lines, asPredicted: made.join() === kinds.join() && journals.every(cancelsOut) };
}

function cancelsOut({ postings }: BookJournal): boolean {
  return postings.reduce((sum, { minor }) => sum + minor, 0n) === 0n;
}

async function missing(before: StepName): Promise<Outcome> {
  return { lines: [line(words.firstThat(stepNames.indexOf(before) + 1))], asPredicted: false };
}

async function refusedAs(page: LedgerState, name: Tampering): Promise<Outcome> {
  const { as, sql, state } = tamperingStatements[name];
  const answer = await page.session.ask({ tag: "statements", as, sql });
  return {
    lines: [...answerLines(answer), sqlBox(sql)],
    asPredicted: !answer.ok && answer.sqlstate === state,
  };
}

async function brokenBy(page: LedgerState, name: SabotageName): Promise<Outcome> {
  const { sql, finds } = sabotages[name];
  await page.session.perform({ tag: "statements", as: "owner", sql });
  await page.refresh();
  const { lines, found } = await verifyLedger(page);
  return { lines: [lines, sqlBox(sql)], asPredicted: found.join() === finds.join() };
}
