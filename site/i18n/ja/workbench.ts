import type { InputChange } from "../../islands/workbench/texts.ts";
import type { WorkbenchMessages } from "../en/workbench.ts";

const changeLabels: Readonly<Record<InputChange, string>> = {
  batch: "バッチ",
  spec: "仕様",
  policy: "仕様",
  handlers: "ハンドラー",
  ledger: "台帳",
  generated: "バッチ",
  "search bound": "探索の上限",
};

export const messages: WorkbenchMessages = {
  presetGroup: "プリセット",
  presets: {
    hot: "ホット口座",
    parity: "偶数",
    "credit-twice": "2回入金する",
    "drop-the-debit": "出金を忘れる",
    "delete-the-guard": "ガードを外す",
  },
  reset: "リセット",
  hints: {
    none: "スライダーやプリセットを試してください。下の振替を選ぶと、判定の理由が分かります。",
    hot: "Dへの振替が、上限までの余裕を取り合います。割合を上下に動かしてください。",
    parity: "Dは常に偶数という条件が加わり、安全な順序を探索します。金額を偶数にしてください。",
    "credit-twice": "ハンドラーが金額を2回加算します。変更した行は「ルールを編集」で確認できます。",
    "drop-the-debit":
      "ハンドラーが金額を減算しません。変更した行は「ルールを編集」で確認できます。",
    "delete-the-guard":
      "ハンドラーが限度を確認しません。残高がマイナスになるか、スライダーで試してください。",
  },
  transfers: "届いた順の振替",
  amount: (id) => `${id}の金額`,
  sampleBatch: "動かすとバッチを生成",
  editedBatch: "動かすとバッチを置換",
  chartTitle: "帯は、残高が初期値から動きうる範囲です。",
  legend: {
    admitted: "受理",
    holder: "受理（見送りの原因）",
    excess: "見送り",
    expected: "仕様の残高",
    actual: "ハンドラーの残高",
  },
  deferredCount: (count) => `${count}件を見送り`,
  withOthers: (note, count) => `${note}（ほか${count}件）`,
  noSafeOrder: (id) => `${id}：安全な順序なし`,
  driftLabel: (id, expected, actual) =>
    `${id ?? "開始時"}：${expected ?? "なし"}のはずが${actual ?? "なし"}`,
  diverges: "ずれ",
  admitted: (id, order) =>
    order === undefined
      ? `${id}は受理されます。どの順序でも、残高は限度を超えません。`
      : `${id}は受理されます。安全な順序は${order}です。`,
  deferred: (id) => `${id}は見送りです。`,
  needs: {
    debits: (key, need, headroom) =>
      `${key}から${need}を出金しますが、下限までの余裕は${headroom}です。`,
    credits: (key, need, headroom) =>
      `${key}に${need}を入金しますが、上限までの余裕は${headroom}です。`,
  },
  takenBy: (holders, total) => `${holders}が、すでに${total}を使っています。`,
  holderCount: (count) => `受理済みの振替${count}件`,
  violates: (invariant) => `受理済みの振替と合わせると、どの順序でも「${invariant}」に違反します。`,
  lessons: {
    "guard not needed": [
      "ガードは不要でした。",
      "ソルバーは、どの順序でも限度に収まる振替だけを受理するため、ガードがあってもすべて通過します。見送った振替は、ハンドラーに届きません。ソルバーを通さずにハンドラーを呼ぶコードには、ガードが必要です。",
    ],
    "within search bound": [
      "探索は上限に収まっています。",
      "不変条件に影響する振替が1件増えるごとに、探索の量は倍になります。上限を超えるには、ホット口座の割合を右に動かすか、設定で探索の上限を下げてください。",
    ],
    "beyond search bound": [
      "探索の上限を超えました。",
      "不変条件に影響する振替が多すぎるため、ソルバーは判定しません。判定を得るには、ホット口座の割合を左に動かすか、設定で探索の上限を上げてください。",
    ],
    "beyond any search bound": [
      "探索の上限を超えました。",
      "不変条件に影響する振替が、上限を最大にしても多すぎるため、ソルバーは判定しません。判定を得るには、ホット口座の割合を左に動かすか、操作の数を減らしてください。",
    ],
    "spec set aside": [
      "編集した仕様は使われていません。",
      "偶数ルールには専用の仕様があります。編集した仕様に戻すには、設定で偶数ルールをオフにしてください。",
    ],
    "policy set aside": [
      "編集した偶数ルールの仕様は使われていません。",
      "もう一度使うには、設定で偶数ルールをオンにしてください。",
    ],
  },
  recorded: "サイトのビルド時に、ソルバーが計算した結果です。",
  settings: "設定：バッチ、偶数ルール、探索の上限",
  details: "詳細：判定、区間、証明書",
  batch: "バッチ",
  sample: "サンプル",
  generated: "生成する",
  count: "操作の数",
  hotShare: "ホット口座（D）の割合",
  seed: "シード",
  traffic: "振替の向き",
  trafficPatterns: { payments: "Dへの支払い", random: "双方向" },
  parity: "偶数ルール：Dは偶数のまま",
  searchBound: "探索の上限",
  downloadSizes: (solverKilobytes, editorKilobytes) =>
    `ダウンロード量（圧縮後）：ワークベンチにポインターを合わせるか操作するとソルバー（最大${solverKilobytes} kB）、エディターを開くとエディター（最大${editorKilobytes} kB）を読み込みます。`,
  openEditor: "ルールを編集",
  closeEditor: "エディターを閉じる",
  tabs: {
    batch: "バッチ",
    spec: "仕様",
    policy: "仕様",
    handlers: "ハンドラー",
    ledger: "台帳",
  },
  stopped: "判定の途中で停止しました。",
  broken: (reason) => `ソルバーを実行できなかったので、判定できません：${reason}`,
  outOfRange: (name, min, max) => `${name}：${min}から${max}までの整数を入力してください。`,
  counts: ({ admitted, deferred, inconclusive, refused }) =>
    `受理${admitted}件、見送り${deferred}件、判定不能${inconclusive}件${refused > 0 ? `、却下${refused}件` : ""}。`,
  rounds: ({ serial, escrow }) =>
    serial === 0
      ? "書き込む振替はありません。"
      : `受理した${serial}件の書き込みは、1件ずつなら${serial}回、バッチなら${escrow}回。`,
  driftBadge: "モデルのずれ",
  driftSummary: ({ id, key, expected, got }) =>
    `${id === null ? "開始時" : `${id}の後`}、${key}は${expected ?? "なし"}のはずが${got ?? "なし"}です。`,
  elapsed: (milliseconds) => `判定時間は${milliseconds}ミリ秒です。`,
  couldNotRun: "実行できず",
  notComparedBadge: "未比較",
  notComparedText: (name) => `公開中の${name}を取得できなかったため、この結果は比較していません。`,
  matchesBadge: "再現",
  matchesText: (name, bytes) => `公開中の${name}とバイト単位で一致しました（${bytes}バイト）。`,
  differsBadge: "不一致",
  differsText: (name) => `入力は同じですが、出力が公開中の${name}と一致しません。`,
  outdatedBadge: "変更前の結果",
  outdatedText: { running: "判定しています…", failed: "現在の入力の結果はありません。" },
  edited: "編集あり",
  changedInputs: (changes) =>
    `変更した入力：${[...new Set(changes.map((it) => changeLabels[it]))].join("、")}。`,
  onlyDigestsDiffer: "判定はすべて公開中の結果と同じです。違うのは入力のダイジェストだけです。",
  showLine: "該当する行を表示",
  truncatedList: (visible, all) => `${all}件のうち、最初の${visible}件：`,
  accounts: "口座ごとの集計",
  accountColumns: {
    key: "口座",
    operations: "操作",
    admitted: "受理",
    deferred: "見送り",
    inconclusive: "判定不能",
    band: "エスクロー区間",
  },
  headings: {
    verdicts: "判定",
    bands: "エスクロー区間",
    cost: "書き込みの回数と受理の数",
    search: "順序の探索",
  },
  certifying: "結果を検証しています…",
  certificateHolds: (checked) =>
    `独立したチェッカーで検証しました。${checked}件の主張は、すべて成り立ちます。`,
  certificateFails: (pointer, found, expected) =>
    `検証の結果、${pointer}が誤りでした。値は${found}ですが、正しくは${expected}です。`,
  rerunOnly: "再実行でのみ確認できる主張",
  save: "結果を保存",
};
