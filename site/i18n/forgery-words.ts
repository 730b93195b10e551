/** A forgery that was tried: the run that tried it, and what is said of it. */
type Attempt = {
  /** The label of the button for the next attempt. `{forged}` and `{less}` are amounts from the runs. */
  readonly next: string;
  readonly says: string;
  /** A verdict before the sentence, where there is one. */
  readonly verdict?: { readonly mark: "good" | "bad"; readonly text: string };
};

type ForgeryWords = {
  readonly bill: string;
  readonly paid: (name: string) => string;
  readonly yourShare: string;
  readonly share: (name: string) => string;
  readonly sum: string;
  readonly guards: string;
  readonly gotPast: string;
  readonly stopped: string;
  /** In the order in which they are met: a name, and what it does. */
  readonly guardList: readonly (readonly [string, string])[];
  readonly again: string;
  /** The start, and then one for each run. */
  readonly attempts: readonly Attempt[];
  readonly proof: string;
  readonly commands: string;
  readonly live: string;
  readonly correction: {
    readonly price: string;
    readonly yen: (amount: string) => string;
    readonly journal: string;
    readonly sum: string;
    readonly rows: readonly [string, string, string];
    readonly owed: string;
  };
};

const en: ForgeryWords = {
  bill: "Ryokan, two nights and dinner, in yen",
  paid: (name) => `${name} paid`,
  yourShare: "your share",
  share: (name) => `${name}’s share`,
  sum: "must add up to 0",
  guards: "What refuses you",
  gotPast: "You got past it.",
  stopped: "It stops you.",
  guardList: [
    ["The application’s rights", "read and append, nothing else"],
    ["A trigger", "holds for the owner, too"],
    ["The sum", "every bill must come out at zero"],
    ["The digests", "seal each bill together with the one before"],
    ["Mika", "wrote down the last digest, where you can’t reach it"],
  ],
  again: "Start over",
  attempts: [
    { next: "Make your share {forged}", says: "You are Asha. One update would do." },
    {
      next: "Log in as the owner",
      says: "The application can’t change a bill. But you own the database.",
    },
    {
      next: "Switch the trigger off",
      says: "The owner can’t, either. But the owner can switch a trigger off.",
    },
    { next: "Take {less} off what Mika paid", says: "It’s in! Until the check adds up the bill." },
    {
      next: "Compute every digest again",
      says: "All sums agree now. The digest still belongs to the old bill.",
    },
    {
      next: "Settle up with Mika",
      verdict: { mark: "bad", text: "The ledger calls it clean." },
      says: "Nothing in this database can tell that you were here.",
    },
    {
      next: "Change the bill the honest way ↓",
      verdict: { mark: "good", text: "Found." },
      says: "64 characters on Mika’s phone were enough. Keep yours where the owner can’t reach them.",
    },
  ],
  proof: "PostgreSQL and the verifier printed these lines when this site was built.",
  commands: "The commands:",
  live: "Forge it yourself in this tab",
  correction: {
    price: "It really cost",
    yen: (amount) => `${amount} yen`,
    journal: "journal",
    sum: "sum",
    rows: ["Ryokan, as typed", "taken back", "Ryokan, as it was"],
    owed: "is owed",
  },
};

const ja: ForgeryWords = {
  bill: "旅館2泊と夕食（円）",
  paid: (name) => `${name}の支払い`,
  yourShare: "あなたの負担",
  share: (name) => `${name}の負担`,
  sum: "合計は必ず0",
  guards: "改ざんを防ぐもの",
  gotPast: "突破しました。",
  stopped: "ここで止められます。",
  guardList: [
    ["アプリケーションの権限", "読み取りと追記だけ"],
    ["トリガー", "所有者も拒否する"],
    ["合計", "どの支出も合計は0"],
    ["ダイジェスト", "仕訳を直前の仕訳とつなぐ"],
    ["Mika", "最後のダイジェストを別の場所に控えた"],
  ],
  again: "最初から",
  attempts: [
    {
      next: "自分の負担を{forged}円にする",
      says: "あなたはAshaです。UPDATEを1回実行するだけです。",
    },
    {
      next: "所有者としてログインする",
      says: "アプリケーションは支出を変更できません。でも、データベースの所有者はあなたです。",
    },
    {
      next: "トリガーを止める",
      says: "所有者でも変更できません。ただし、所有者はトリガーを止められます。",
    },
    {
      next: "Mikaの支払いも{less}円減らす",
      says: "変更できました。しかし、検証で合計が合いません。",
    },
    {
      next: "ダイジェストを計算し直す",
      says: "合計は合いました。しかし、ダイジェストは元の内容のままです。",
    },
    {
      next: "Mikaと精算する",
      verdict: { mark: "bad", text: "検証を通りました。" },
      says: "改ざんの跡は、データベースのどこにもありません。",
    },
    {
      next: "正しい方法で訂正する ↓",
      verdict: { mark: "good", text: "見つかりました。" },
      says: "Mikaが控えた64文字で分かりました。所有者の手が届かない場所に控えてください。",
    },
  ],
  proof: "サイトのビルド時に、PostgreSQLと検証プログラムが表示した内容です。",
  commands: "コマンド：",
  live: "このタブで改ざんを試す",
  correction: {
    price: "正しい金額",
    yen: (amount) => `${amount}円`,
    journal: "仕訳",
    sum: "合計",
    rows: ["旅館（入力した金額）", "打ち消し", "旅館（正しい金額）"],
    owed: "残高",
  },
};

/** The words of the forgeries that a reader tries, and of the correction after them. */
export const forgeryWords = { en, ja };
