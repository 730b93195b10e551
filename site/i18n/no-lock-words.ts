const en = {
  table: "Eight transfers between four accounts",
  move: "transfer",
  amount: "amount",
  amountOf: (id: string) => `Amount of ${id}`,
  any: "any order",
  force: "force it",
  forceIt: (id: string) => `${id}: force it`,
  takeOut: "undo",
  picture: "Each account’s lowest, highest and current balance",
  least: "0",
  most: (limit: number) => `max ${limit}`,
  count: (fit: number, all: number) =>
    fit === all ? `All ${all} need no lock.` : `${fit} of ${all} need no lock.`,
  low: (id: string, account: string, by: number, fits: number) =>
    `${id} is deferred: ${account} could fall ${by} below zero. ${fits > 0 ? `Up to ${fits} would fit.` : ""}`,
  high: (id: string, account: string, by: number, fits: number) =>
    `${id} is deferred: ${account} could exceed its cap by ${by}. ${fits > 0 ? `Up to ${fits} would fit.` : ""}`,
  broken: (order: string, account: string, balance: string): readonly [string, string] => [
    `${account} is at ${balance}.`,
    `It happens in this order: ${order}. This transfer does need a lock.`,
  ],
  proof: "The solver computed these verdicts when this site was built.",
  run: "View the run",
};

export type NoLockWords = typeof en;

const ja: NoLockWords = {
  table: "4つの口座の間の8件の振替",
  move: "振替",
  amount: "金額",
  amountOf: (id) => `${id}の金額`,
  any: "順不同で可",
  force: "強制実行",
  forceIt: (id) => `${id}：強制実行`,
  takeOut: "取り消す",
  picture: "各口座の最小の残高、最大の残高、現在の残高",
  least: "0",
  most: (limit) => `上限${limit}`,
  count: (fit, all) =>
    fit === all ? `${all}件ともロックは不要です。` : `${all}件のうち${fit}件はロックが不要です。`,
  low: (id, account, by, fits) =>
    `${id}は見送ります。${account}の残高が${by}不足する可能性があります。${fits > 0 ? `${fits}までなら実行できます。` : ""}`,
  high: (id, account, by, fits) =>
    `${id}は見送ります。${account}の残高が上限を${by}超える可能性があります。${fits > 0 ? `${fits}までなら実行できます。` : ""}`,
  broken: (order, account, balance) => [
    `${account}の残高が${balance}になりました。`,
    `${order}の順に実行した場合です。ロックは、この順序を防ぐためにあります。`,
  ],
  proof: "サイトのビルド時に、ソルバーが同じ判定をしました。",
  run: "実行記録",
};

/** The words of the transfers that a reader changes. */
export const noLockWords = { en, ja };
