const en = {
  table: "Test packages, with their passed and failed assertions",
  package: "Package",
  covers: "Covers",
  passed: "Passed",
  failed: "Failed",
  none: "none",
  total: "Total",
  list: (names: readonly string[]) => names.join(", "),
};

const ja: typeof en = {
  table: "テストのパッケージと、成功・失敗したアサーションの数",
  package: "パッケージ",
  covers: "対象",
  passed: "成功",
  failed: "失敗",
  none: "なし",
  total: "合計",
  list: (names) => names.join("、"),
};

export const testMessages = { en, ja };
