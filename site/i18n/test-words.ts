const en = {
  table: "Test packages, with their passed and failed assertions",
  package: "Package",
  about: "Covers",
  holds: "Passed",
  fails: "Failed",
  none: "none",
  all: "Total",
  list: (names: readonly string[]) => names.join(", "),
};

const ja: typeof en = {
  table: "テストのパッケージと、成功・失敗したアサーションの数",
  package: "パッケージ",
  about: "対象",
  holds: "成功",
  fails: "失敗",
  none: "なし",
  all: "合計",
  list: (names) => names.join("、"),
};

export const testWords = { en, ja };
