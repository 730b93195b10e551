import type { OutboxMessages } from "../en/outbox.ts";

export const messages: OutboxMessages = {
  commits: "コミット",
  bill: "支出",
  outbox: "アウトボックス",
  consumer: "コンシューマー",
  byCommit: "時刻順",
  edits: "確定した編集",
  byNumber: "連番順",
  byId: "ID順",
  byPosition: "位置、連番の順",
  position: (own, ended, position) => `位置 max(自分${own}, 終了${ended})\u00a0=\u00a0${position}`,
  ended: "終了済み 最大ID",
  seq: (number) => `連番 ${number}`,
  keepsLast: "最後の値が残る",
  cursor: "カーソル",
  watermark: "ウォーターマーク",
  event: (number) => `イベント${number}`,
  ordered: (position, item) => `${position === 0 ? "先に" : "次に"}${item}`,
  statuses: {
    empty: "イベントなし",
    uncommitted: "未コミット",
    held: "保留中",
    ready: "配信可能",
    delivered: "配信済み",
    skipped: "読み飛ばし",
  },
  nothingYet: "まだなし",
  nextPoll: "次のポーリング",
  looksHere: "次に読む範囲",
  neverArrives: "届きません",
  now: "現在",
  endsAt: "最終値",
  keyTerm: "リレーが読む範囲",
  cursorKey: "は、カーソル（最後に配信したイベント）より後の、コミット済みの行です。",
  watermarkKey:
    "は、カーソルより後で、ウォーターマーク（実行中の最小のトランザクションID）より前の、コミット済みの行です。",
  positionKey:
    "は、カーソルより後で、ウォーターマークより前の、コミット済みの行です。位置は、書き手自身のIDと、挿入の時点で終了済みの最大のIDのうち、大きいほうです。位置が同じなら、連番の順に並べます。",
  provenance: "アウトボックスの図は応答をもとに描き、IDは1から振り直しています。",

  passed: (writer, event) => `${writer}がコミットする前に、カーソルが${event}を通り過ぎました。`,
  heldBack: (writer, running) =>
    `IDの小さい${running}が実行中の間、${writer}のイベントは保留されます。`,
  reordered: (writer, bill, received) =>
    `${writer}は先にIDを取り、後から編集しました。支出は${bill}ですが、コンシューマーには${received}が残ります。`,
  tied: (position) => `位置はどちらも${position}なので、連番で順序が決まります。`,
  willDeliver: (events) => `次のポーリングで、${events.join("、続いて")}が届きます。`,
  allDelivered: "2件とも配信済みです。",

  describe: (label, items) => `${label}：${items.join("、続いて")}。`,
  nothing: "なし",
  cursorPosition: (id) => (id === 0 ? "先頭" : `${id}の後`),
};
