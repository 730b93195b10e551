import type { TamperMessages } from "../en/tamper-file.ts";

export const messages: TamperMessages = {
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
};
