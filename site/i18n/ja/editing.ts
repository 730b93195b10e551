import type { EditingMessages } from "../en/editing.ts";

export const messages: EditingMessages = {
  copyLink: "リンクをコピー",
  copied: "リンクをコピーしました。ここでの設定と編集がすべて入っています。",
  clipboardBlocked: (url) => `ブラウザーがコピーを許可しませんでした。リンクは ${url}`,
  linkTooLong: "編集した内容が長すぎて、リンクに入りません。",
  files: "ファイル",
  shortcuts:
    "カーソル位置の名前について、型は Ctrl+I（またはポインターを重ねる）、定義は F12（または Ctrl+クリック）、名前の変更は F2。名前の補完は Ctrl+Space、整形は Shift+Alt+F、次の問題は F8。Tab でエディターを出ます。",
  noTypeInfo: "この位置の型情報はありません。",
  symbols: {
    newName: "新しい名前",
    rename: "変更",
    noName: "カーソルの位置に名前がありません。",
    notParsed: "構文に誤りがあり、読み取れません。先に直してください。",
    close: "閉じる",
  },
  noProblems: "問題はありません。",
  problemCount: (count) => `問題 ${count} 件`,
  shareLinkErrors: {
    version: "このリンクは、このページの別のバージョンが作ったものです。何も取り込んでいません。",
    "too long": "このリンクは、このページが作るどのリンクよりも長いので、何も取り込んでいません。",
    malformed: "このリンクは壊れているので、何も取り込んでいません。",
  },
};
