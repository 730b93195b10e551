const en = {
  copy: "Copy",
  copyCommand: "Copy the command",
  copied: "Copied",
  refused: "The browser did not allow copying. The text is selected.",
};

const ja: typeof en = {
  copy: "コピー",
  copyCommand: "コマンドをコピー",
  copied: "コピーしました",
  refused: "ブラウザーがコピーを許可しなかったため、テキストを選択しました。",
};

/** The words of the copy buttons on commands and code blocks. */
export const copyWords = { en, ja };
