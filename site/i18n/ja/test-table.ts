import type { TestMessages } from "../en/test-table.ts";

export const messages: TestMessages = {
  table: "テストのパッケージと、成功・失敗したアサーションの数",
  package: "パッケージ",
  covers: "対象",
  passed: "成功",
  failed: "失敗",
  none: "なし",
  total: "合計",
  list: (names) => names.join("、"),
};
