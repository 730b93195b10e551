import type { TamperMessages } from "../en/tamper.ts";

export const messages: TamperMessages = {
  pageTitle: "監査：公開中の結果をすべて検証する",
  title: ["緑の表示を信じないでください。", "赤にしてみてください。"],
  description:
    "公開されている結果を1文字変えると、ブラウザーが検出します。すべてのファイルを検証し、それでもこのページにだまされる可能性があるのはどのような場合かを確認できます。",
  claim: "このサイトのどのファイルでも、1文字変えれば検出できます。",
  invitation: "このファイルで試してください。",
  label: (file) => [file, "：プログラムの出力です。書き換えてみてください。"],
  unchanged: "承認済みの内容と一致",
  unchangedDetail: "プログラムの承認済みの出力と、バイト単位で同じ内容です。",
  changed: (line) => `${line}行目が変わりました`,
  changedDetail: (digits, all) =>
    `${all}桁のうち${digits}桁が変わりました。SHA-256の衝突は見つかっていません。`,
  currentDigest: "現在の内容のSHA-256",
  accepted: "承認済みの結果のSHA-256",
  restore: "元に戻す",
  changedByReader: (file) => `${file}を変更したのは、あなたです。`,
  caveatsTitle: "それでもだまされる可能性がある、3つの場合",
  caveatServer: [
    "サーバーが、ファイルとダイジェストの両方を偽造する。",
    "その場合、マニフェストがリポジトリのものと異なります。クローンの中で比較してください。",
  ],
  caveatPage: [
    "このページが、検証の結果を偽る。",
    "このページを使わずに検証してください。プログラムは1つのファイルで、必要なのはNodeだけです。",
  ],
  caveatProgram: [
    "プログラムが、毎回同じように間違える。",
    "ダイジェストではわかりません。プログラムを読み、入力を変えて実行してください。",
  ],
};
