import type { CopyMessages } from "../en/copy.ts";

export const messages: CopyMessages = {
  copy: "コピー",
  copyCommand: "コマンドをコピー",
  copied: "コピーしました",
  copyBlocked: "ブラウザーがコピーを許可しなかったため、テキストを選択しました。",
};
