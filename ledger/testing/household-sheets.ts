import { seededBits } from "../journal/uuidv7.ts";

// Generates the sheets that a household keeps over three months, with the mistakes that people make and correct.

export const householdMembers = ["Ann", "Bea", "Cy"] as const;
export const sheetStyles = ["monthly", "per person", "growing"] as const;
export type SheetStyle = (typeof sheetStyles)[number];

export type Expense = {
  /** Stays the same when the row is edited or moved. */
  readonly id: number;
  readonly sheet: string;
  readonly day: string;
  readonly title: string;
  /** A multiple of 3, so that equal shares need no rounding. */
  readonly cents: number;
  readonly payer: string;
};

/** The rows of all sheets after half a month, and the sheets that are then imported, in order. */
export type Round = { readonly expenses: readonly Expense[]; readonly imports: readonly string[] };

const purchases = ["Groceries", "Groceries", "Groceries", "Takeaway", "Taxi", "Soap", "Wine"];
const roundCount = 6;

export function generateRounds(seed: string, style: SheetStyle): readonly Round[] {
  const household = createHousehold(seed, style);
  return Array.from({ length: roundCount }, (_, round) => {
    const before = [...household.expenses.values()];
    if (round > 0) household.makeCorrections(round);
    household.addExpenses(round);
    const expenses = [...household.expenses.values()];
    const changed = [...before, ...expenses].filter(
      (each) => !before.includes(each) || !expenses.includes(each),
    );
    const sheets = new Set([...changed, household.pick(expenses)].map(({ sheet }) => sheet));
    const imports = [...sheets].filter((name) => expenses.some(({ sheet }) => sheet === name));
    return { expenses, imports: household.draw(2) === 0 ? imports : imports.toReversed() };
  });
}

/** Formats an expense as evenly's messages do. No two expenses of a household ever have the same label. */
export function formatLabel({ day, title, cents }: Expense): string {
  return `${day} ${title}, ${(cents / 100).toFixed(2)} EUR`;
}

export function formatSheet(rows: readonly Expense[]): string {
  const lines = rows.map(({ day, title, cents, payer }) =>
    [day, title, (cents / 100).toFixed(2), payer].join(),
  );
  return ["Date,Description,Amount,Payer", ...lines].join("\n");
}

/** Returns whether the output of `balances --format json` is the sum of these expenses. */
export function hasBalances(json: string, expenses: readonly Expense[]): boolean {
  const balances: readonly { name: string; minor: string }[] = JSON.parse(json).groups[0].balances;
  return householdMembers.every((member) => {
    const expected = expenses.reduce(
      (sum, { cents, payer }) => sum + (payer === member ? cents : 0) - cents / 3,
      0,
    );
    return Number(balances.find(({ name }) => name === member)?.minor ?? 0) === expected;
  });
}

function createHousehold(seed: string, style: SheetStyle) {
  const bits = seededBits(`${style} ${seed}`);
  const draw = (count: number) => Number(bits(32) % BigInt(count));
  const pick = <Item>(items: readonly Item[]) => items[draw(items.length)] as Item;
  const expenses = new Map<number, Expense>();
  const owners = new Map<string, number>();
  const drawCents = () => 3 * (100 + draw(3000));
  const getSheet = (month: string, payer: string) =>
    ({ monthly: month, "per person": payer, growing: "all" })[style];
  const save = (expense: Expense) => {
    if ((owners.get(formatLabel(expense)) ?? expense.id) !== expense.id) return;
    owners.set(formatLabel(expense), expense.id);
    expenses.set(expense.id, expense);
  };
  const addExpenses = (round: number) => {
    const add = (day: string, title: string, cents: number, payer: string) => {
      const sheet = getSheet(getDay(round, 0).slice(0, 7), payer);
      save({ id: owners.size, sheet, day, title, cents, payer });
    };
    const buy = (when: number) =>
      add(getDay(when, draw(14)), pick(purchases), drawCents(), pick(householdMembers));
    if (round % 2 === 0) add(getDay(round, 0), "Rent", 90_000, "Ann");
    else add(getDay(round, 0), "Electricity", drawCents(), "Bea");
    for (const offset of [4, 11]) add(getDay(round, offset), "Cleaner", 4500, "Cy");
    for (let count = 2 + draw(5); count > 0; count -= 1) buy(round);
    // Late receipts go into the current sheet.
    for (let count = round === 0 ? 0 : draw(3); count > 0; count -= 1)
      buy(Math.max(0, round - 1 - draw(2)));
  };
  const edits: readonly ((expense: Expense) => Partial<Expense>)[] = [
    () => ({ cents: drawCents() }),
    ({ title }) => ({ title: `${title} (market)` }),
    ({ day }) => ({ day: `${day.slice(0, 8)}${`${1 + draw(28)}`.padStart(2, "0")}` }),
    ({ sheet }) => {
      const payer = pick(householdMembers);
      return { payer, sheet: getSheet(sheet, payer) };
    },
  ];
  const makeCorrections = (round: number) => {
    for (const expense of [...expenses.values()]) {
      const home = getSheet(expense.day.slice(0, 7), expense.payer);
      if (home !== expense.sheet && draw(2) === 0) save({ ...expense, sheet: home });
    }
    for (let count = draw(3); count > 0; count -= 1) {
      const expense = pick([...expenses.values()]);
      save({ ...expense, ...pick(edits)(expense) });
    }
    if (draw(roundCount) < round) expenses.delete(pick([...expenses.keys()]));
  };
  return { expenses, draw, pick, addExpenses, makeCorrections };
}

/** Returns a date in a round. Each month has two rounds of 14 days. */
function getDay(round: number, offset: number): string {
  const day = 1 + 14 * (round % 2) + offset;
  return `2026-0${1 + Math.floor(round / 2)}-${`${day}`.padStart(2, "0")}`;
}
