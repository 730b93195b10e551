import type { Language } from "../../i18n/language.ts";
import { type NoLockWords, noLockWords } from "../../i18n/no-lock-words.ts";
import { element, type Markup, mark } from "../../markup/markup.ts";
import { type Account, breakingOrder, type Decided, decide, type Transfer } from "./decide.ts";

/** The transfers as the reader has set them, and the refused one that is forced in. */
export type Batch = {
  readonly language: Language;
  readonly accounts: readonly Account[];
  readonly transfers: readonly Transfer[];
  readonly forced: string | undefined;
};

/** Renders "any order" for an admitted transfer, or a button that forces a refused one in. */
export function verdictOf(batch: Batch, id: string): Markup {
  const words = noLockWords[batch.language];
  const decided = decide(batch.accounts, batch.transfers).find((it) => it.id === id);
  if (decided?.breaks === undefined) return mark("good", words.any);
  const isForced = batch.forced === id;
  return element(
    "button",
    { type: "button", "data-force": id, "aria-label": isForced ? undefined : words.forceIt(id) },
    isForced ? words.takeOut : words.force,
  );
}

const [width, rowHeight, left] = [560, 52, 26];
const [lowest, highest] = [-40, 240];

/** Renders a line for each account: what it holds at worst and at best is shaded, what it holds now is a dot. */
export function pictureOf(batch: Batch): Markup {
  const words = noLockWords[batch.language];
  const decided = decide(batch.accounts, batch.transfers);
  const now = balancesIn(batch, decided);
  return element(
    "svg",
    {
      viewBox: `0 0 ${width} ${rowHeight * batch.accounts.length}`,
      role: "img",
      "aria-label": words.picture,
    },
    batch.accounts.map((account, row) =>
      line(account, { decided, balance: now.get(account.name) ?? account.initial, row, words }),
    ),
  );
}

type Drawn = {
  readonly decided: readonly Decided[];
  readonly balance: number;
  readonly row: number;
  readonly words: NoLockWords;
};

function line(account: Account, { decided, balance, row, words }: Drawn): Markup {
  const { name, initial, most } = account;
  const fitting = decided.filter(({ breaks }) => breaks === undefined);
  const sum = (side: "from" | "to") =>
    fitting.filter((it) => it[side] === name).reduce((total, { amount }) => total + amount, 0);
  const [low, high] = [initial - sum("from"), initial + sum("to")];
  const y = row * rowHeight + 32;
  const isBroken = balance < account.least || balance > (most ?? highest * 9);
  const refused = decided.find(({ breaks }) => breaks?.account === name);
  const limit = (value: number, text: string, anchor: string) => [
    element("path", { class: "limit", d: `M${placeOf(value)} ${y - 15}v30` }),
    element(
      "text",
      {
        class: "soft",
        x: placeOf(value) + (anchor === "start" ? 4 : -4),
        y: y - 12,
        "text-anchor": anchor,
      },
      text,
    ),
  ];
  const beyond = refused?.breaks;
  return element(
    "g",
    {},
    element("text", { class: "name", x: 0, y: y + 5 }, name),
    element("path", { class: "base", d: `M${left} ${y}H${width}` }),
    element("rect", {
      class: "band",
      x: placeOf(low),
      y: y - 9,
      width: placeOf(high) - placeOf(low),
      height: 18,
    }),
    beyond === undefined
      ? undefined
      : element("path", {
          class: "beyond",
          d:
            beyond.side === "low"
              ? `M${placeOf(low)} ${y}H${placeOf(account.least - beyond.by)}`
              : `M${placeOf(high)} ${y}H${placeOf((most ?? 0) + beyond.by)}`,
        }),
    limit(account.least, words.least, "start"),
    most === undefined ? undefined : limit(most, words.most(most), "start"),
    element("circle", { class: isBroken ? "now bad" : "now", cx: placeOf(balance), cy: y, r: 7 }),
    element(
      "text",
      {
        class: isBroken ? "value bad" : "value",
        x: placeOf(balance),
        y: y - 12,
        "text-anchor": "middle",
      },
      String(balance).replace("-", "\u2212"),
    ),
  );
}

function placeOf(value: number): number {
  const within = Math.max(lowest, Math.min(highest, value));
  return Math.round(left + ((within - lowest) / (highest - lowest)) * (width - left - 10));
}

/** Returns the balances after the forced transfer has broken its limit, or the initial ones if none is forced. */
function balancesIn(batch: Batch, decided: readonly Decided[]): ReadonlyMap<string, number> {
  const balances = new Map(batch.accounts.map(({ name, initial }) => [name, initial]));
  for (const { from, to, amount } of orderOf(batch, decided)) {
    balances.set(from, (balances.get(from) ?? 0) - amount);
    balances.set(to, (balances.get(to) ?? 0) + amount);
  }
  return balances;
}

function orderOf({ forced }: Batch, decided: readonly Decided[]): readonly Transfer[] {
  const transfer = decided.find(({ id, breaks }) => id === forced && breaks !== undefined);
  return transfer === undefined ? [] : breakingOrder(decided, transfer);
}

/** Reports how many transfers need no lock and why the first refused one does, or which order broke a limit. */
export function saysOf(batch: Batch): Markup {
  const words = noLockWords[batch.language];
  const decided = decide(batch.accounts, batch.transfers);
  const order = orderOf(batch, decided);
  const last = decided.find(({ id }) => id === order.at(-1)?.id)?.breaks;
  if (last !== undefined) {
    const balance = balancesIn(batch, decided).get(last.account);
    const [what, how] = words.broken(
      order.map(({ id }) => id).join(" → "),
      last.account,
      String(balance).replace("-", "\u2212"),
    );
    return [element("strong", { class: "mark bad" }, what), " ", how];
  }
  const fitting = decided.filter(({ breaks }) => breaks === undefined).length;
  const refused = decided.find(({ breaks }) => breaks !== undefined);
  const why = refused?.breaks;
  return [
    element("strong", { class: "mark good" }, words.count(fitting, decided.length)),
    " ",
    refused === undefined || why === undefined
      ? undefined
      : words[why.side](refused.id, why.account, why.by, refused.amount - why.by),
  ];
}
