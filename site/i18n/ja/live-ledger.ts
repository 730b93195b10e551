import type { LiveLedgerMessages } from "../en/live-ledger.ts";

export const messages: LiveLedgerMessages = {
  snapshotMatches: (bytes) =>
    `このタブが書いた${bytes}バイトは、公開中のbook.jsonと一致しました。台帳は、このページの台帳と同じ状態から始まります。`,
  snapshotDiffers: "このタブの台帳は、公開中のbook.jsonと一致しません。",
  snapshotUnavailable: "公開中のbook.jsonを取得できなかったため、比較していません。",
  replayFailed:
    "以前の操作を再実行できませんでした。サイトが更新された可能性があります。台帳を最初の状態から始めます。",
  truncated: (text, length) => `${text}…（全${length}文字）`,
  publishedPreview: "公開中の台帳です。PostgreSQLが起動するまで、こちらをご覧ください。",
  opened: "このタブでPostgreSQLが動いています。",
  reproduced: "再現",
  good: "異常なし",
  bad: "指摘あり",
  asPredicted: "予告どおり",
  notAsPredicted: "予告と違う",
  refused: "拒否",
  done: "実行",
  working: "実行しています…",
  databaseRestarted: (message) =>
    `データベースが停止しました（${message}）。新しいデータベースで、これまでの操作を再実行しました。`,
  databaseLost: (message) => `データベースが停止し、再起動できませんでした（${message}）`,
  unexpectedError: (message) => `このページで問題が発生しました：${message}`,
  timedOut: (seconds) => `${seconds}秒以内に応答がありませんでした`,
  stoppedByReader: "操作によって停止しました",
  program: "プログラムのメッセージ：",
  database: "データベースのメッセージ：",
  hint: "ヒント：",
  statementAccepted: "データベースは受け付けました。",

  tourTitle: "試してみること",
  tourIntro: "上から順に押してください。ボタンの横に予想を、押した後に実際の結果を表示します。",
  moreSteps: (count) => `残りの${count}ステップ：支出、支払い、保護の仕組み`,
  runStepFirst: (step) => `先に${step}番を実行してください。`,

  steps: {
    drift: {
      title: "壊す：残高を書き換える",
      prediction:
        "あなたはデータベースの所有者なので、書き換えは成功します。しかし、検証が明細（支払額と負担額）を合計し直し、ずれを示します。",
      action: "変更して検証する",
    },
    heal: {
      title: "直す：残高を再構築する",
      prediction: "残高は明細の合計にすぎません。1行が修正され、検証では何も見つからなくなります。",
      action: "再構築して検証する",
    },
    forge: {
      title: "巧妙に壊す：仕訳を改ざんする",
      prediction:
        "トリガーを無効にし、1件の支出の明細2行の間でお金を動かし、残高も合わせます。合計はすべて合いますが、仕訳がダイジェストともイベントとも一致しません。検証が該当する仕訳を示します。",
      action: "改ざんして検証する",
    },
    remains: {
      title: "もう一度、残高を再構築する",
      prediction:
        "修正するものはなく、検出された問題は残ります。再構築が計算し直すのは残高だけで、明細は変えません。",
      action: "もう一度再構築する",
    },
    spend: {
      title: "夕食代をAshaとJonasが一緒に払う",
      prediction:
        "台帳に仕訳が1件追記されます。払った人の明細が2行、食べた人の明細が3行で、合計はゼロです。",
      action: "夕食代を記録する",
    },
    amend: {
      title: "金額を読み間違えていたので、訂正する",
      prediction:
        "台帳は何も書き換えません。最初のバージョンの逆仕訳と、新しいバージョンの2件の仕訳を追記します。",
      action: "支出を訂正する",
    },
    remove: {
      title: "宿のおごりだったので、削除する",
      prediction: "2つ目のバージョンの逆仕訳が1件増え、残高は元に戻ります。",
      action: "支出を削除する",
    },
    settle: {
      title: "JonasがMikaに1,000円払う",
      prediction: "2行の仕訳が追記されます。変わるのは2人の残高だけです。",
      action: "1,000円を支払う",
    },
    unsettle: {
      title: "振り込みが戻ってきたので、取り消す",
      prediction: "支払いの明細の符号を反転した逆仕訳が追記されます。",
      action: "振り込みを取り消す",
    },
    forgive: {
      title: "MikaがJonasへの貸し500円を帳消しにする",
      prediction:
        "金額は支払いと同じですが、仕訳の種類が違います。フィードには、お金は動いていないと表示されます。",
      action: "500円を帳消しにする",
    },
    rewrite: {
      title: "アプリケーションが明細を変更する",
      prediction: "PostgreSQLが拒否します。アプリケーションのロールに権限がないためです。",
      action: "アプリケーションとして更新する",
    },
    force: {
      title: "テーブルの所有者が同じことをする",
      prediction: "所有者には権限がありますが、トリガーが拒否します。",
      action: "所有者として更新する",
    },
  },

  record: "自分で記録する",
  expense: "支出",
  description: "内容",
  date: "日付",
  currency: "通貨",
  mode: "分け方",
  modes: {
    equal: "等分",
    exact: "金額を決める",
    shares: "口数",
    percent: "割合で",
    adjustments: "等分してから調整",
  },
  rounding:
    "各負担額は切り捨てか切り上げで、合計は一致します。切り上げになる確率は端数に等しいため、平均すると正確です。",
  parts: {
    equal: "分ける人",
    exact: "負担する額",
    shares: "口数",
    percent: "パーセント",
    adjustments: "余分に負担する額",
  },
  member: "メンバー",
  paid: "払った額",
  memberField: (name, field) => `${name}：${field}`,
  add: "支出を追加する",
  amendTo: (version) => `バージョン${version}に訂正する`,
  newExpense: "新しい支出にする",
  amendTitle: "支出を訂正する",
  expenseToChange: "どの支出",
  load: "フォームに読み込む",
  delete: "削除する",
  none: "ありません",
  choose: "選んでください",
  version: (title, amount, version) => `${title}、${amount}（バージョン${version}）`,
  transfer: "支払いと帳消し",
  from: "借りている人",
  to: "貸している人",
  amount: "金額",
  pay: "支払いを記録する",
  writeOff: "帳消しにする",
  payment: "どの支払い",
  paymentLabel: (from, to, amount) => `${from}から${to}へ、${amount}`,
  reversePayment: "取り消す",
  newMember: "メンバーの追加",
  name: "名前",
  join: "メンバーを追加する",
  joined: (name) => `${name}がメンバーになりました。お金は動いていないため、仕訳はありません。`,
  relay: "リレー",
  autoRelay: "イベントをすぐに配信する",
  deliver: "アウトボックスを配信する",
  deliveredCount: (count) =>
    count === 0 ? "配信するイベントはありません。" : `イベントを${count}件配信しました。`,
  noExpense: "先に支出を選んでください。",
  noPayment: "先に支払いを選んでください。",
  problems: {
    empty: (field) => `「${field}」を入力してください。`,
    emptyColumn: (field) => `少なくとも1人の「${field}」を入力してください。`,
    nobodyIncluded: (field) => `「${field}」を1人以上選んでください。`,
    label: (field) =>
      `「${field}」は、見える文字を含む200文字以内で入力してください。タブなどの制御文字は使えません。`,
    date: (field) => `「${field}」に、4桁の年と月日を入力してください。`,
    nameTaken: (name) =>
      `「${name}」は既存のメンバーの名前と見分けがつきません。別の名前にしてください。`,
    amount: (name, text, currency, exponent) =>
      `${name}：「${text}」は${currency}の金額として読めません。${exponent === 0 ? "1200のような整数" : `12.5のような小数${exponent}桁までの数`}を入力してください。`,
    ambiguous: (name, text) =>
      `${name}：「${text}」は2通りに読めます。桁区切りを使わず、小数点にはピリオドを使って入力してください。`,
    aboveDebt: (debtor, creditor, limit) =>
      `${debtor}と${creditor}の残高では、帳消しにできるのは${limit}までです。小さい金額にしてください。`,
    noDebt: (debtor, creditor, currency) =>
      `残高によると、${debtor}は${creditor}に${currency}の借りがありません。別のメンバーか通貨を選んでください。`,
    pendingEvents: (button) =>
      `残高には未配信のイベントが反映されていないため、この借りは変わっている可能性があります。先に「${button}」を押してください。`,
    tooLarge: (name) => `${name}：金額が台帳の上限を超えています。小さい金額にしてください。`,
    shares: (name, text) =>
      `${name}：「${text}」は口数として読めません。2や0.5のような数を入力してください。`,
    percent: (name, text) =>
      `${name}：「${text}」は割合として読めません。33.3のような小数6桁までの数を入力してください。`,
    sameMember: (name) =>
      `借りている人と貸している人が、どちらも${name}です。別々のメンバーを選んでください。`,
    notPositive: (field) => `「${field}」には、0より大きい数を入力してください。`,
    zeroSum: (field) => `「${field}」の合計が0です。いずれかの値を変更してください。`,
    percentSum: (sum) => `割合の合計が${sum}%です。100%になるようにしてください。`,
    exactSum: (sum, total) =>
      `負担する額の合計が${sum}です。払った額の合計（${total}）に合わせてください。`,
    wrongSign: (name, part, total) =>
      `合計${total}のうち、${name}の分が${part}になります。合計と同じ符号になるようにしてください。`,
    formerCurrency: (currency, month) =>
      `${currency}は${month}に廃止されました。別の通貨か、それ以前の日付を選んでください。`,
    outdated:
      "この支出は、読み込んだ後に変更または削除されました。もう一度読み込むか、新しい支出にしてください。",
  },
  eventNotApplied:
    "イベントを記録しましたが、リレーは仕訳を追記できませんでした。アウトボックスで状態を確認できます。",
  eventPending: (amount) =>
    `${amount === undefined ? "" : `${amount}の`}イベントはアウトボックスにあります。まだ配信されていないため、仕訳はありません。`,
  duplicateEvent: "すでに台帳にあるため、何も追記しませんでした。",
  show: "表示",
  appended: (sequence, { kind, title, amount }, lines) =>
    `追記：仕訳${sequence}、${kind}${title === "" ? "" : `「${title}」`}、${amount}、${lines}行。`,

  tamper: "履歴を書き換えてみる",
  tamperIntro:
    "ボタンごとに、本物のテーブルでトランザクションを1つ実行します。データベースはすべて拒否します。",
  tamperings: {
    update: "アプリケーションが金額を変更する",
    delete: "アプリケーションが仕訳を削除する",
    truncate: "アプリケーションがアウトボックスを空にする",
    unguard: "アプリケーションがトリガーを無効にする",
    unbalanced: "アプリケーションが、合計がゼロにならない仕訳を追記する",
    late: "アプリケーションが、既存の仕訳に明細を追加する",
    owner: "所有者が金額を変更する",
  },

  corruptTitle: "所有者として壊す",
  corruptIntro:
    "所有者はデータベースのトリガーや権限をすべて無効にできますが、次の変更は検証で見つかります。何かを壊してから、検証してください。",
  corruptions: {
    balance: "残高を1件変更する",
    balances: "残高をすべて削除する",
    amount: "明細を1行、2倍の金額にする",
    posting: "明細を1行削除する",
    forged: "合計がゼロにならない仕訳を偽造する",
    middle: "途中の仕訳を削除する",
    moved: "合計を変えずに、仕訳の中でお金を動かす",
    chain: "ハッシュチェーンを壊す",
    guard: "トリガーを無効のままにする",
    grant: "アプリケーションに明細の変更を許可する",
  },
  corrupted: {
    balance: (name, before, after) =>
      `${name}の残高を${before}から${after}に変更しました。明細は元のままです。`,
    balances: "残高をすべて削除しました。明細は元のままです。",
    amount: (journal) => `仕訳${journal}の最初の明細を、2倍の金額にしました。`,
    posting: (journal) => `仕訳${journal}の最後の明細を削除しました。`,
    forged: (journal) =>
      `5,000円を払って500円しか届かない支払いを、仕訳${journal}として追記しました。`,
    middle: (journal) => `仕訳${journal}とその明細を削除しました。`,
    moved: (journal) =>
      `仕訳${journal}の負担額の間でお金を動かし、保存されている残高も合わせました。`,
    chain: (journal) =>
      `ハッシュチェーンにある仕訳${journal}のダイジェストを、でたらめな値にしました。`,
    guard: "仕訳の変更を拒否するトリガーを無効にしました。",
    grant: "アプリケーションのロールに、明細を更新、削除する権限を与えました。",
  },
  nothingToCorrupt: "以前の操作の結果、この操作に合う行がないため、何も変わりませんでした。",
  verify: "台帳を検証する",
  rebuild: "残高を再構築する",
  clean: "何も見つかりませんでした。",
  failedChecks: (count) => `問題が見つかった検査：${count}件。`,
  repaired: "残高は、明細の合計と一致しました。",
  notRepaired:
    "再構築は、明細から残高を計算します。明細、仕訳、トリガーは修復できません。サーバーではバックアップから復元します。ここでは、「取り消す、やり直す」で、原因の操作とそれ以降の操作を取り消してください。",

  forgery: {
    title: "ハッシュチェーンごと改ざんする",
    intro:
      "上から順に押してください。イベントを書き換えてチェーンを計算し直すと、改ざんは検証を通ります。見つけるには、改ざん前のヘッドをデータベースの外に控えておく必要があります。この控えをアンカーと呼びます。",
    saveAnchor: "ヘッドをアンカーとして控える",
    anchorSaved: (sequence) =>
      `再読み込みするか、はじめからやり直すまで、このページが仕訳${sequence}のダイジェストをデータベースの外に保持します。`,
    move: "2人の負担額を書き換える",
    moved: "明細2行と残高を変更しました。イベントとダイジェストは元のままです。",
    recompute: "イベントとハッシュチェーンを書き換える",
    recomputed: "現在の明細に合わせてイベントを書き換え、すべてのダイジェストを計算し直しました。",
    nothingForged: (button) =>
      `隠すべき改ざんはありません。どの支出もダイジェストと一致しています。先に「${button}」を押してください。`,
    verify: "アンカーなしで検証する",
    verifyWithAnchor: "アンカーと照合して検証する",
    notChecked: "未検証",
    noAnchor: "アンカーがありません。検出できるのは、控えたあとの変更だけです。",
  },

  console: "データベースに問い合わせる",
  consoleIntro: (seconds) =>
    `SQL文を1つ、アプリケーションのロールで、読み取り専用のトランザクションで実行します。制限を破れるかどうか、試してみてください。${seconds}秒を超えると、データベースを終了し、新しいデータベースで操作を再実行します。`,
  writeElsewhere: (button, section) =>
    `ここでは読み取りしかできません。書き込みを試すには、「${section}」の「${button}」を押してください。`,
  statement: "SQL文",
  runQuery: "実行する",
  stop: "止める",
  examples: "例",
  rows: (visible, all) =>
    visible === all ? `${all}行。` : `${all}行のうち、はじめの${visible}行。`,
  noRows: "結果に行はありません。",
  nullValue: "null",

  undoTitle: "取り消す、やり直す",
  undoIntro:
    "このタブは操作の一覧を保存し、再読み込みの後に新しいデータベースで再現します。外部には送信しません。タブを閉じると消えます。",
  savedSteps: (count) => `残っている操作：${count}件。`,
  saveProblems: {
    blocked: () =>
      "ブラウザーが保存を許可しなかったため、最近の操作は、再読み込みするかページを離れると失われます。",
    limit: (count) =>
      `このタブが保存する操作は、最初の${count}件までです。それ以降の操作は、再読み込みするかページを離れると失われます。`,
  },
  undo: "最後の操作を取り消す",
  undoStep: (step) => `「${step}」を取り消す`,
  forgeJournal: "仕訳を改ざんする",
  reset: "はじめからやり直す",
  undone: (step) =>
    `「${step}」を取り消しました。新しいデータベースで、ほかの操作を再実行しました。`,
  nothingToUndo: "取り消す操作がありません。",
  resetDone: "台帳は、開いたときの状態に戻りました。",

  ledger: "いまの台帳",
  balances: "残高",
  sum: "合計",
  journals: "仕訳（追記された順）",
  reversedBy: (sequence) => `逆仕訳は仕訳${sequence}`,
  outbox: "アウトボックスとリレー",
  event: "イベント",
  transaction: "トランザクション",
  state: "状態",
  journalsColumn: "仕訳",
  states: {
    undelivered: "アウトボックスの中",
    delivered: "配信済み",
    waiting: "元の支出を待機中",
    parked: "退避中（人が確認）",
  },
  backlog: (undelivered, waiting, parked) =>
    `未配信：${undelivered}件。待機中：${waiting}件。退避中：${parked}件。`,
  watermark: (id) =>
    `リレーは、トランザクションIDが${id}より小さい行を読みます。それより前のトランザクションは、すべて終わっています。`,
  feed: "フィード",
  feedLanguage: "ja",
};
