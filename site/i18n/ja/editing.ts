import type { EditingMessages } from "../en/editing.ts";

export const messages: EditingMessages = {
  copyLink: "リンクをコピー",
  copied: "リンクをコピーしました。ここでの設定と編集がすべて入っています。",
  clipboardBlocked: (url) => `ブラウザーがコピーを許可しませんでした。リンクは${url}`,
  linkTooLong: "編集した内容が長すぎて、リンクに入りません。",
  editReplaced: "編集した内容を置き換えました。ブラウザーの「戻る」で元に戻せます。",
  files: "ファイル",
  shortcuts:
    "カーソル位置の名前について、型はCtrl+I（またはポインターを重ねる）、定義はF12（またはCtrl+クリック）、名前の変更はF2。名前の補完はCtrl+Space、整形はShift+Alt+F、次の問題はF8。Tabでエディターを出ます。",
  noTypeInfo: "この位置の型情報はありません。",
  symbols: {
    newName: "新しい名前",
    rename: "変更",
    noName: "カーソルの位置に名前がありません。",
    notParsed: "構文に誤りがあり、読み取れません。先に直してください。",
    close: "閉じる",
  },
  noProblems: "問題はありません。",
  problemCount: (count) => `問題${count}件`,
  shareLinkErrors: {
    version: "このリンクは、このページの別のバージョンが作ったものです。何も取り込んでいません。",
    "too long": "このリンクは、このページが作るどのリンクよりも長いので、何も取り込んでいません。",
    malformed: "このリンクは壊れているので、何も取り込んでいません。",
  },
};
