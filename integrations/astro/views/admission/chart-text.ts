// The labels of the escrow chart. A page that draws only the chart loads no other text.

export const englishChartText = {
  title: "Escrow intervals",
  describe: (key: string, low: string, high: string, initial: string) =>
    `${key} starts at ${initial} and stays between ${low} and ${high} in every order.`,
  floor: (limit: string) => `floor ${limit}`,
  cap: (limit: string) => `cap ${limit}`,
  // The labels of a deferred operation that would fall below the lower bound (`short`) or exceed the upper bound
  // (`over`).
  short: (id: string, shortfall: string) => `${id}: ${shortfall} short`,
  over: (id: string, shortfall: string) => `${id}: ${shortfall} over`,
  more: (count: number) => `and ${count} more deferred`,
  others: (count: number) => `${count} more`,
  debits: (items: readonly string[]) => `debits: ${items.join(", ")}`,
  credits: (items: readonly string[]) => `credits: ${items.join(", ")}`,
};

export type ChartText = typeof englishChartText;

export const japaneseChartText: ChartText = {
  title: "エスクロー区間",
  describe: (key, low, high, initial) =>
    `${key}の初期残高は${initial}で、どの順序でも${low}から${high}の間に収まります。`,
  floor: (limit) => `下限${limit}`,
  cap: (limit) => `上限${limit}`,
  short: (id, shortfall) => `${id}：${shortfall}不足`,
  over: (id, shortfall) => `${id}：${shortfall}超過`,
  more: (count) => `ほかに${count}件を見送り`,
  others: (count) => `ほか${count}件`,
  debits: (items) => `出金：${items.join("、")}`,
  credits: (items) => `入金：${items.join("、")}`,
};
