const en = {
  title: ["Don’t trust the green light.", "Make it turn red."],
  description:
    "Change one character of a published result, and your browser finds it. Then check every file, and see in which ways this page could still fool you.",
  fact: "Change one character in any file of this site, and this page finds it.",
  invitation: "Try it on this one.",
  label: (file: string): readonly [string, string] => [
    file,
    ": what a program printed. Type in it.",
  ],
  same: "Same as accepted",
  sameMeans: "The program wrote these bytes, and wrote them again when this site was built.",
  changed: (line: number) => `Changed, in line ${line}`,
  changedMeans: (digits: number, all: number) =>
    `${digits} of ${all} digits are different now. Nobody has ever found two texts with the same digits.`,
  now: "SHA-256 of what is there now",
  accepted: "SHA-256 that was accepted in review",
  back: "Put it back",
  thatWasYou: (file: string) => `You changed ${file} yourself.`,
  foolTitle: "Three ways this page could still fool you",
  forged: [
    "The server could forge a file and its digest together.",
    "Then its manifest differs from the one in the repository. Compare the two:",
  ],
  lies: [
    "This page could lie about what it checked.",
    "Check without it. The program is one file and needs only Node:",
  ],
  wrong: [
    "The program could be wrong, and wrong each time.",
    "No digest can tell. Read the program, change its input, and run it here:",
  ],
};

export type ForgeWords = typeof en;

const ja: ForgeWords = {
  title: ["緑の表示を信じないでください。", "赤にしてみてください。"],
  description:
    "公開されている結果を1文字変えると、ブラウザーが検出します。すべてのファイルを検証し、それでもこのページにだまされる可能性があるのはどのような場合かを確認できます。",
  fact: "このサイトのどのファイルでも、1文字変えれば検出できます。",
  invitation: "このファイルで試してください。",
  label: (file) => [file, "：プログラムの出力です。書き換えてみてください。"],
  same: "承認済みの内容と一致",
  sameMeans: "プログラムが書き出した内容です。サイトのビルド時にも、同じ内容になりました。",
  changed: (line) => `${line}行目が変わりました`,
  changedMeans: (digits, all) =>
    `${all}桁のうち${digits}桁が変わりました。同じ値になる2つの文章は、まだ見つかっていません。`,
  now: "現在の内容のSHA-256",
  accepted: "レビューで承認されたSHA-256",
  back: "元に戻す",
  thatWasYou: (file) => `${file}を変更したのは、あなたです。`,
  foolTitle: "それでもだまされる可能性がある、3つの場合",
  forged: [
    "サーバーが、ファイルとダイジェストの両方を偽造する。",
    "その場合、マニフェストがリポジトリのものと異なります。比較してください。",
  ],
  lies: [
    "このページが、検証の結果を偽る。",
    "このページを使わずに検証してください。プログラムは1つのファイルで、必要なのはNodeだけです。",
  ],
  wrong: [
    "プログラムが、毎回同じように間違える。",
    "ダイジェストでは分かりません。プログラムを読み、入力を変えて実行してください。",
  ],
};

/** The words around the file that a reader changes on the audit page. */
export const forgeWords = { en, ja };
