const en = {
  table: "Test packages: what each is about, how many assertions hold and how many do not",
  package: "Package",
  about: "About",
  holds: "Hold",
  fails: "Do not",
  none: "none",
  all: "All",
  list: (names: readonly string[]) => names.join(", "),
};

const ja: typeof en = {
  table: "テストのパッケージ。何を試し、成り立つ主張と成り立たない主張がいくつあるか",
  package: "パッケージ",
  about: "試すこと",
  holds: "成り立つ",
  fails: "成り立たない",
  none: "なし",
  all: "合計",
  list: (names) => names.join("、"),
};

export const testWords = { en, ja };
