import type { RedeliveryMessages } from "../en/redelivery.ts";

export const messages: RedeliveryMessages = {
  challenge: "Ashaに旅館代を二重に払わせよう",
  buttons: { bill: "支出を送る", correction: "訂正を送る", wait: "2分待つ", retry: "再試行" },
  startOver: "最初から",
  steps: { bill: "支出", correction: "訂正", wait: "2分後", retry: "再試行" },
  senders: { sameId: "支出のIDを変えない送信元", newId: "送るたびにIDを作る送信元" },
  balance: "Ashaの残高",
  reasons: {
    known: "既知のキーなので追記しない",
    waiting: "支出の到着待ち",
    parked: "退避",
    stillParked: "支出がなく、退避のまま",
  },
  verdicts: {
    empty: "2つの送信元が、それぞれの台帳に同じ操作をします。各イベントは2回まで送れます。",
    once: "どちらの台帳でも、Ashaの支払いは1回です。",
    waiting: "訂正が支出より先に届いたので、リレーが再試行を続けています。",
    parked: "訂正が退避されています。支出が届いても、再試行するまではそのままです。",
    twice:
      "Ashaは二重に払います。IDが変わるとキーも変わるため、台帳は同じ支出を別のものとして扱いました。検証しても、これらの仕訳に問題は見つかりません。",
  },
  caption:
    "どの状態も、PostgreSQL上でevenlyのリレーを実行した結果です。AとBは支出のID、金額はAshaの分（円）です。",
};
