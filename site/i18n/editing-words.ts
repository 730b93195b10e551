const en = {
  copyLink: "Copy link",
  copied: "Link copied. It includes your settings and edits.",
  clipboardBlocked: (url: string) => `The browser blocked clipboard access. The link is ${url}`,
  linkTooLong: "Your edits are too long to fit in a link.",
  files: "Files",
  shortcuts:
    "Show type: Ctrl+I or hover. Go to definition: F12 or Ctrl+click. Rename: F2. Complete: Ctrl+Space. Format: Shift+Alt+F. Next problem: F8. Tab leaves the editor.",
  noTypeInfo: "No type information at this position.",
  names: {
    newName: "New name",
    rename: "Rename",
    noName: "There is no name at the cursor.",
    notParsed: "The file has a syntax error. Fix it first.",
    close: "Close",
  },
  noProblems: "No problems.",
  problemCount: (count: number) => (count === 1 ? "1 problem" : `${count} problems`),
  fragment: {
    version: "This link comes from another version of the page and was ignored.",
    "too long": "This link is too long and was ignored.",
    malformed: "This link is malformed and was ignored.",
  },
};

export type EditingMessages = typeof en;

const ja: EditingMessages = {
  copyLink: "リンクをコピー",
  copied: "リンクをコピーしました。ここでの設定と編集がすべて入っています。",
  clipboardBlocked: (url) => `ブラウザーがコピーを許可しませんでした。リンクは ${url}`,
  linkTooLong: "編集した文が長すぎて、リンクに入りません。",
  files: "ファイル",
  shortcuts:
    "カーソル位置の名前について、型は Ctrl+I（またはポインターを重ねる）、定義は F12（または Ctrl+クリック）、名前の変更は F2。名前の補完は Ctrl+Space、整形は Shift+Alt+F、次の問題は F8。Tab でエディターを出ます。",
  noTypeInfo: "この場所については何も分かりません。",
  names: {
    newName: "新しい名前",
    rename: "変更",
    noName: "カーソルの位置に名前がありません。",
    notParsed: "構文に誤りがあり、読み取れません。先に直してください。",
    close: "閉じる",
  },
  noProblems: "問題はありません。",
  problemCount: (count) => `問題 ${count} 件`,
  fragment: {
    version: "このリンクは、このページの別の版が作ったものです。何も取り込んでいません。",
    "too long": "このリンクは、このページが作るどのリンクよりも長いので、何も取り込んでいません。",
    malformed: "このリンクは壊れているので、何も取り込んでいません。",
  },
};

export const editingMessages = { en, ja };
