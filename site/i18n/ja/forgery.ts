import type { ForgeryMessages } from "../en/forgery.ts";

export const messages: ForgeryMessages = {
  bill: "旅館2泊と夕食（円）",
  paid: (name) => `${name}の支払い`,
  yourShare: "あなたの負担",
  share: (name) => `${name}の負担`,
  sum: "合計は必ず0",
  safeguardsTitle: "改ざんを防ぐもの",
  bypassed: "突破しました。",
  stopped: "ここで止められます。",
  safeguards: [
    ["アプリケーションの権限", "読み取りと追記だけ"],
    ["トリガー", "所有者の更新も拒否する"],
    ["複式簿記", "どの仕訳も合計は0"],
    ["ハッシュチェーン", "仕訳を直前の仕訳とつなぐ"],
    ["外部の控え", "Mikaが最後のダイジェストを別の場所に保管"],
  ],
  colon: "：",
  startOver: "最初から",
  attempts: [
    {
      next: "自分の負担を{forged}円にする",
      message: "あなたはAshaです。UPDATEを1回実行するだけです。",
    },
    {
      next: "所有者としてログインする",
      message: "アプリケーションは支出を変更できません。でも、データベースの所有者はあなたです。",
    },
    {
      next: "トリガーを止める",
      message: "所有者でも変更できません。ただし、所有者はトリガーを止められます。",
    },
    {
      next: "Mikaの支払いも{less}円減らす",
      message: "変更できました。しかし、検証で合計が合いません。",
    },
    {
      next: "ダイジェストを計算し直す",
      message: "合計は合いました。しかし、ダイジェストは元の内容のままです。",
    },
    {
      next: "Mikaと精算する",
      verdict: { mark: "bad", text: "検証を通りました。" },
      message: "改ざんの跡は、データベースのどこにもありません。",
    },
    {
      next: "正しい方法で訂正する ↓",
      verdict: { mark: "good", text: "見つかりました。" },
      message: "Mikaが控えた64文字で分かりました。所有者の手が届かない場所に控えてください。",
    },
  ],
  provenance: "サイトのビルド時に、PostgreSQLと検証プログラムが表示した内容です。",
  commands: "コマンド：",
  liveLink: "このタブで改ざんを試す",
  correction: {
    price: "正しい金額",
    yen: (amount) => `${amount}円`,
    journal: "仕訳",
    sum: "合計",
    rows: ["旅館（入力した金額）", "逆仕訳", "旅館（正しい金額）"],
    owed: "残高",
  },
};
