import type { Database } from "../store/database.ts";
import type { runEvenlyWith } from "./evenly.ts";
import {
  type Expense,
  formatLabel,
  formatSheet,
  hasBalances,
  householdMembers,
  type Round,
} from "./household-sheets.ts";

// Imports a household's sheets as a careful user would: every question gets the true answer, and advice is followed
// only if it is right. The oracle is the sum of the rows that the sheets have.

export type HouseholdOutcome = {
  imports: number;
  /** The output of each import that questioned, listed or reversed an entry whose row had not changed. */
  readonly falseWarnings: string[];
  /** The imports that asked whether a new row corrects the entry of a deleted or changed one. */
  needlessQuestions: number;
  /** The commands and their output up to the first wrong balance, if there was one. */
  wrongBalance?: string;
};

type Household = {
  readonly ledger: Database;
  readonly runEvenly: typeof runEvenlyWith;
  readonly group: string;
  /** Whether every import has `--drop-missing`. Otherwise it is passed only when evenly suggests it. */
  readonly alwaysDrops: boolean;
  /** Whether each sheet has its own file name. Otherwise all are saved under one name. */
  readonly namesFiles: boolean;
};

const labelPattern = /\d{4}-\d\d-\d\d [^,]+, [\d.]+ EUR/;

export async function simulateHousehold(
  rounds: readonly Round[],
  household: Household,
): Promise<HouseholdOutcome> {
  const outcome: HouseholdOutcome = { imports: 0, falseWarnings: [], needlessQuestions: 0 };
  const user = createUser(rounds, household);
  await user.run(["group", "add", household.group, ...householdMembers, "--yes"]);
  for (const { expenses, imports } of rounds) {
    for (const sheet of imports) {
      const { falseLines, hasNeedlessQuestion } = await user.importSheet(sheet, expenses);
      outcome.imports += 1;
      if (falseLines.length > 0) outcome.falseWarnings.push(falseLines.join("\n"));
      if (hasNeedlessQuestion) outcome.needlessQuestions += 1;
    }
    const { out } = await user.run(["balances", "--group", household.group, "--format", "json"]);
    if (!hasBalances(out, expenses)) outcome.wrongBalance ??= user.transcript.join("\n");
  }
  return outcome;
}

function createUser(rounds: readonly Round[], household: Household) {
  const { ledger, runEvenly, group, alwaysDrops } = household;
  const transcript: string[] = [];
  const idByLabel = new Map(
    rounds.flatMap(({ expenses }) => expenses.map((each) => [formatLabel(each), each.id])),
  );
  /** The payer of each label that a sheet had in any of its imports. */
  const earlierPayers = new Map<string, string>();
  const run = async (args: readonly string[], text = "", answer = (_question: string) => "") => {
    const user = {
      getDefaultDirectory: () => ({ path: "own", hasLedger: true }),
      today: () => "2026-01-01",
      ask: async (question: string) => answer(question),
    };
    const open = async () => ({ ...ledger, close: async () => undefined });
    const result = await runEvenly({ open, user, files: [{ name: args[1] ?? "", text }] }, args);
    if (result.status !== 0) throw new Error(`evenly ${args.join(" ")}: ${result.err}`);
    if (args[0] !== "balances") transcript.push(args.join(" "), text, result.out + result.err);
    return result;
  };
  const importSheet = async (sheet: string, expenses: readonly Expense[]) => {
    const rows = expenses.filter((each) => each.sheet === sheet);
    const findLabel = (line: string) => labelPattern.exec(line)?.[0] ?? "";
    const hasLeft = (label: string) =>
      earlierPayers.has(`${sheet} ${label}`) && rows.every((row) => formatLabel(row) !== label);
    const isGone = (label: string) => expenses.every((each) => formatLabel(each) !== label);
    // A row that has moved to another payer's sheet keeps its label. Its entry is wrong, unless that sheet corrected it.
    const hasOtherPayer = (label: string) =>
      expenses.find((each) => formatLabel(each) === label)?.payer !==
        earlierPayers.get(`${sheet} ${label}`) &&
      !new RegExp(`corrected entry \\d+: ${label.replaceAll(/[().]/g, "\\$&")}`).test(
        transcript.join(),
      );
    const isWrong = (label: string) => isGone(label) || (hasLeft(label) && hasOtherPayer(label));
    const report = { falseLines: [] as string[], hasNeedlessQuestion: false };
    const answer = (question: string) => {
      const [row, label] = [rows[Number(/row (\d+)/.exec(question)?.[1]) - 2], findLabel(question)];
      transcript.push(question);
      if (idByLabel.get(label) === row?.id) return "update";
      if (hasLeft(label) || isGone(label)) report.hasNeedlessQuestion = true;
      else report.falseLines.push(question);
      return "add";
    };
    const file = household.namesFiles ? `${sheet}.csv` : "a.csv";
    const command = ["import", file, "--own", "--group", group, "--currency", "EUR"];
    const importRows = async (drops: boolean) => {
      const args = drops ? [...command, "--drop-missing"] : command;
      const { out, err } = await run(args, formatSheet(rows), answer);
      return `${out}${err}`.split("\n").filter((line) => /counted|reversed|warning/.test(line));
    };
    let lines = await importRows(alwaysDrops);
    const isTrue = (line: string) =>
      findLabel(line) !== "" && (hasLeft(findLabel(line)) || isGone(findLabel(line)));
    report.falseLines.push(...lines.filter((line) => !isTrue(line)));
    const suggestions = lines.filter((line) => line.includes("pass --drop-missing"));
    if (suggestions.some(isTrue)) lines = await importRows(true);
    for (const line of lines.filter((each) => isTrue(each) && isWrong(findLabel(each)))) {
      const entry = /(?:evenly delete|entry) (\d+)/.exec(line)?.[1];
      if (entry !== undefined) await run(["delete", entry, "--group", group, "--yes"]);
    }
    for (const row of rows) earlierPayers.set(`${sheet} ${formatLabel(row)}`, row.payer);
    return report;
  };
  return { run, importSheet, transcript };
}
