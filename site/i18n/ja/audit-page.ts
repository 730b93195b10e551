import type { AuditPageMessages } from "../en/audit-page.ts";

export const messages: AuditPageMessages = {
  pageTitle: "監査：公開中の結果を検証する",
  title: ["緑の表示を信じないでください。", "赤にしてみてください。"],
  description:
    "公開されている結果を1文字変えると、ブラウザーが検出します。続いて、ファイルの検証、プログラムの再実行、ページの再ビルドを行えます。",
  claim: "このサイトのどの結果でも、1文字変えれば検出できます。",
  invitation: "このファイルで試してください。",
};
