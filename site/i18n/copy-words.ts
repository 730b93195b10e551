const en = {
  copy: "Copy",
  copyCommand: "Copy the command",
  copied: "Copied",
  copyBlocked: "The browser did not allow copying. The text is selected.",
};

const ja: typeof en = {
  copy: "コピー",
  copyCommand: "コマンドをコピー",
  copied: "コピーしました",
  copyBlocked: "ブラウザーがコピーを許可しなかったため、テキストを選択しました。",
};

/** The messages of the copy buttons on commands and code blocks. */
export const copyMessages = { en, ja };
