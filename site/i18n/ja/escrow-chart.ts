import type { EscrowChartMessages } from "../en/escrow-chart.ts";

export const messages: EscrowChartMessages = {
  title: "エスクロー区間",
  describe: (key, low, high, initial) =>
    `${key}の初期残高は${initial}で、どの順序でも${low}から${high}の間に収まります。`,
  floor: (limit) => `下限${limit}`,
  cap: (limit) => `上限${limit}`,
  short: (id, shortfall) => `${id}：${shortfall}不足`,
  over: (id, shortfall) => `${id}：${shortfall}超過`,
  more: (count) => `ほかに${count}件を見送り`,
  debits: (items) => `出金：${items.join("、")}`,
  credits: (items) => `入金：${items.join("、")}`,
};
