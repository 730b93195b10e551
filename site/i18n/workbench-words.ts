import type { InputChange } from "../islands/workbench/texts.ts";
import { editingMessages } from "./editing-words.ts";

/** The number of operations with each verdict. The page mentions refused operations only if there are any. */
type VerdictCounts = Readonly<Record<"admitted" | "deferred" | "inconclusive" | "refused", number>>;

const changeLabelsEn: Readonly<Record<InputChange, string>> = {
  batch: "the batch",
  spec: "the spec",
  policy: "the spec",
  handlers: "the handlers",
  ledger: "the ledger",
  generated: "a generated batch",
  "search bound": "the search bound",
};

const en = {
  ...editingMessages.en,
  settings: "Settings",
  batch: "Batch",
  sample: "sample",
  generated: "generated",
  ownBatch: "edited below",
  generatorSettings: "Generator settings",
  count: "operations",
  hotShare: "hot-account share (D)",
  seed: "seed",
  parity: "parity policy: D stays even",
  searchBound: "search bound",
  edits: "Handler edits",
  edit: {
    "credit-twice": "Credit twice",
    "drop-the-debit": "Drop the debit",
    "delete-the-guard": "Delete the guard",
  },
  reset: "Reset edits",
  run: "Decide",
  openEditor: "Open the editor",
  closeEditor: "Close the editor",
  tabs: {
    batch: "Batch",
    spec: "Spec",
    policy: "Spec",
    handlers: "Handlers",
    ledger: "Ledger",
  },
  fetching: "Fetching the published files…",
  stages: {
    compile: "Compiling the sources…",
    read: "Reading the batch…",
    decide: "Deciding…",
    replay: "Replaying the admitted operations…",
    result: "Writing the result…",
  },
  stopped: "Stopped before the solver finished, so there is no verdict.",
  broken: (reason: string) =>
    `The solver could not run in this browser, so there is no verdict: ${reason}`,
  editorBroken: (reason: string) => `The editor could not be loaded: ${reason}`,
  outOfRange: (name: string, min: number, max: number) =>
    `${name}: enter an integer from ${min} to ${max}.`,
  counts: ({ admitted, deferred, inconclusive, refused }: VerdictCounts) =>
    `${admitted} admitted, ${deferred} deferred, ${inconclusive} inconclusive${refused > 0 ? `, ${refused} refused` : ""}.`,
  elapsed: (milliseconds: string) => `Decided in ${milliseconds} ms.`,
  couldNotRun: "could not run",
  same: "same bytes as published",
  sameText: (name: string, bytes: number) =>
    `The output matches the published ${name} (${bytes} bytes).`,
  other: "differs from published",
  otherText: (name: string) =>
    `The inputs are unchanged, but the output differs from the published ${name}.`,
  edited: "edited",
  changedInputs: (changes: readonly InputChange[]) =>
    `You changed: ${[...new Set(changes.map((it) => changeLabelsEn[it]))].join(", ")}.`,
  onlyDigests:
    "Every verdict, interval and count matches the published result; only the input digests differ.",
  firstDifference: (pointer: string, before: string, after: string) =>
    `First difference at ${pointer}: published ${before}, here ${after}.`,
  absent: "nothing",
  showLine: "Go to line",
  truncatedList: (visible: number, all: number) => `The first ${visible} of ${all} operations:`,
  accounts: "Summary by account",
  accountColumns: {
    key: "account",
    operations: "operations",
    admitted: "admitted",
    deferred: "deferred",
    turnedAway: "deferred by this account",
    inconclusive: "inconclusive",
    band: "escrow interval",
  },
  headings: {
    verdicts: "Verdicts",
    bands: "Escrow intervals",
    cost: "Write rounds and admitted operations",
    search: "Witness search",
  },
  certifying: "Verifying the certificate…",
  certificateHolds: (checked: number) =>
    `An independent checker verified the certificate: all ${checked} claims hold.`,
  certificateFails: (pointer: string, found: string, expected: string) =>
    `The certificate is invalid at ${pointer}: found ${found}, expected ${expected}.`,
  rerunOnly: "Claims that only a rerun can verify",
  save: "Download the result",
};

const changeLabelsJa: Readonly<Record<InputChange, string>> = {
  batch: "バッチ",
  spec: "仕様",
  policy: "仕様",
  handlers: "ハンドラー",
  ledger: "台帳",
  generated: "生成したバッチ",
  "search bound": "探索の上限",
};

const ja: typeof en = {
  ...editingMessages.ja,
  settings: "設定",
  batch: "バッチ",
  sample: "サンプル",
  generated: "生成する",
  ownBatch: "下で編集したもの",
  generatorSettings: "生成の設定",
  count: "操作の数",
  hotShare: "ホット口座（D）の割合",
  seed: "シード",
  parity: "偶数ポリシー：D は偶数のまま",
  searchBound: "探索の上限",
  edits: "ハンドラーの編集",
  edit: {
    "credit-twice": "2回入金する",
    "drop-the-debit": "出金を忘れる",
    "delete-the-guard": "ガードを外す",
  },
  reset: "編集をすべて戻す",
  run: "判定する",
  openEditor: "エディターを開く",
  closeEditor: "エディターを閉じる",
  tabs: {
    batch: "バッチ",
    spec: "仕様",
    policy: "仕様",
    handlers: "ハンドラー",
    ledger: "台帳",
  },
  fetching: "公開中のファイルを取得しています…",
  stages: {
    compile: "ソースを確認しています…",
    read: "バッチを読んでいます…",
    decide: "判定しています…",
    replay: "受理したものをハンドラーで実行しています…",
    result: "結果を書いています…",
  },
  stopped: "判定の途中で停止しました。",
  broken: (reason) => `このブラウザーでは実行できなかったので、判定できません：${reason}`,
  editorBroken: (reason) => `エディターを読み込めませんでした：${reason}`,
  outOfRange: (name, min, max) => `${name}：${min} から ${max} までの整数が必要です。`,
  counts: ({ admitted, deferred, inconclusive, refused }) =>
    `受理 ${admitted} 件、見送り ${deferred} 件、判定不能 ${inconclusive} 件${refused > 0 ? `、却下 ${refused} 件` : ""}。`,
  elapsed: (milliseconds) => `このブラウザーで ${milliseconds} ミリ秒。`,
  couldNotRun: "実行できず",
  same: "公開中と同じバイト列",
  sameText: (name, bytes) => `公開中の ${name} の ${bytes} バイトと同じです。`,
  other: "公開中と違うバイト列",
  otherText: (name) => `公開中のファイルから、公開中の ${name} とは違うバイト列が出ました。`,
  edited: "編集あり",
  changedInputs: (changes) =>
    `公開中と違うもの：${[...new Set(changes.map((it) => changeLabelsJa[it]))].join("、")}。`,
  onlyDigests: "判定はすべて公開中の結果と同じです。違うのは入力のダイジェストだけです。",
  firstDifference: (pointer, before, after) =>
    `公開中の結果との最初の違いは ${pointer}。公開中が ${before}、ここでは ${after}。`,
  absent: "なし",
  showLine: "該当する行を表示",
  truncatedList: (visible, all) => `${all} 件のうち、はじめの ${visible} 件：`,
  accounts: "口座ごとのバッチ",
  accountColumns: {
    key: "口座",
    operations: "操作",
    admitted: "受理",
    deferred: "見送り",
    turnedAway: "ここで見送り",
    inconclusive: "判定不能",
    band: "エスクロー区間",
  },
  headings: {
    verdicts: "判定",
    bands: "エスクロー区間",
    cost: "書き込みの回数と受理の数",
    search: "探索したもの",
  },
  certifying: "結果を検算しています…",
  certificateHolds: (checked) =>
    `ソルバーと何も共有しないコードで結果を検算しました。足し算で確かめられる ${checked} 件の主張は、すべて成り立ちます。`,
  certificateFails: (pointer, found, expected) =>
    `検算の結果、${pointer} が誤りでした。${found} とあるが、正しくは ${expected}。`,
  rerunOnly: "もう一度動かさなければ確かめられないこと",
  save: "結果を保存",
};

export const workbenchMessages = { en, ja };
