const en = {
  table: "Eight transfers between four accounts",
  transfer: "transfer",
  amount: "amount",
  amountLabel: (id: string) => `Amount of ${id}`,
  anyOrder: "any order",
  force: "force it",
  forceLabel: (id: string) => `${id}: force it`,
  undo: "undo",
  chartLabel: "Each account’s lowest, highest and current balance",
  floorLabel: "0",
  capLabel: (limit: number) => `max ${limit}`,
  count: (fit: number, all: number) =>
    fit === all ? `All ${all} need no lock.` : `${fit} of ${all} need no lock.`,
  low: (id: string, account: string, shortfall: number, maxAmount: number) =>
    `${id} is deferred: ${account} could fall ${shortfall} below zero. ${maxAmount > 0 ? `Up to ${maxAmount} would fit.` : ""}`,
  high: (id: string, account: string, shortfall: number, maxAmount: number) =>
    `${id} is deferred: ${account} could exceed its cap by ${shortfall}. ${maxAmount > 0 ? `Up to ${maxAmount} would fit.` : ""}`,
  violation: (order: string, account: string, balance: string): readonly [string, string] => [
    `${account} is at ${balance}.`,
    `It happens in this order: ${order}. This transfer does need a lock.`,
  ],
  provenance: "The solver computed these verdicts when this site was built.",
  run: "View the run",
};

export type LockFreeMessages = typeof en;

const ja: LockFreeMessages = {
  table: "4つの口座の間の8件の振替",
  transfer: "振替",
  amount: "金額",
  amountLabel: (id) => `${id}の金額`,
  anyOrder: "順不同で可",
  force: "強制実行",
  forceLabel: (id) => `${id}：強制実行`,
  undo: "取り消す",
  chartLabel: "各口座の最小の残高、最大の残高、現在の残高",
  floorLabel: "0",
  capLabel: (limit) => `上限${limit}`,
  count: (fit, all) =>
    fit === all ? `${all}件ともロックは不要です。` : `${all}件のうち${fit}件はロックが不要です。`,
  low: (id, account, shortfall, maxAmount) =>
    `${id}は見送ります。${account}の残高が${shortfall}不足する可能性があります。${maxAmount > 0 ? `${maxAmount}までなら実行できます。` : ""}`,
  high: (id, account, shortfall, maxAmount) =>
    `${id}は見送ります。${account}の残高が上限を${shortfall}超える可能性があります。${maxAmount > 0 ? `${maxAmount}までなら実行できます。` : ""}`,
  violation: (order, account, balance) => [
    `${account}の残高が${balance}になりました。`,
    `${order}の順に実行した場合です。ロックは、この順序を防ぐためにあります。`,
  ],
  provenance: "サイトのビルド時に、ソルバーが同じ判定をしました。",
  run: "実行記録",
};

/** The messages of the lock-free admission widget, in which a reader edits transfers. */
export const lockFreeMessages = { en, ja };
