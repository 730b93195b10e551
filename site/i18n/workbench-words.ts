import type { Departure } from "../islands/workbench/texts.ts";
import { editingWords } from "./editing-words.ts";

/** How many operations have each verdict; the page names those that were refused where there are any. */
type VerdictCounts = Readonly<Record<"admitted" | "deferred" | "inconclusive" | "refused", number>>;

const departuresEn: Readonly<Record<Departure, string>> = {
  batch: "the batch",
  spec: "the specification",
  policy: "the specification",
  handlers: "the handlers",
  ledger: "the ledger",
  generated: "a generated batch",
  "search bound": "the search bound",
};

const en = {
  ...editingWords.en,
  settings: "Settings",
  batch: "Batch",
  sample: "the sample",
  generated: "generated",
  ownBatch: "as edited below",
  count: "operations",
  hotShare: "share that touches D",
  seed: "seed",
  parity: "parity policy: D stays even",
  searchBound: "search bound",
  edits: "Edits of the handlers",
  edit: {
    "credit-twice": "Credit twice",
    "drop-the-debit": "Drop the debit",
    "delete-the-guard": "Delete the guard",
  },
  reset: "Take all edits back",
  run: "Decide",
  openEditor: "Open the editor",
  closeEditor: "Close the editor",
  tabs: {
    batch: "Batch",
    spec: "Specification",
    policy: "Specification",
    handlers: "Handlers",
    ledger: "Ledger",
  },
  fetching: "Fetching the published files…",
  stages: {
    compile: "Checking the sources…",
    read: "Reading the batch…",
    decide: "Deciding…",
    replay: "Running what was admitted through the handlers…",
    result: "Writing the result…",
  },
  stopped: "Stopped before there was an answer, so nothing is claimed.",
  broken: (reason: string) => `It could not run in this browser, so nothing is claimed: ${reason}`,
  editorBroken: (reason: string) => `The editor could not be loaded: ${reason}`,
  outOfRange: (name: string, min: number, max: number) =>
    `${name}: a whole number from ${min} to ${max} is needed.`,
  counts: ({ admitted, deferred, inconclusive, refused }: VerdictCounts) =>
    `${admitted} admitted, ${deferred} deferred, ${inconclusive} inconclusive${refused > 0 ? `, ${refused} refused` : ""}.`,
  took: (milliseconds: string) => `This browser took ${milliseconds} ms.`,
  couldNotRun: "could not run",
  same: "same bytes as published",
  sameText: (name: string, bytes: number) =>
    `This browser wrote the same ${bytes} bytes as the published ${name}.`,
  other: "other bytes than published",
  otherText: (name: string) => `The published files gave other bytes than the published ${name}.`,
  edited: "edited",
  departs: (departures: readonly Departure[]) =>
    `You changed: ${[...new Set(departures.map((it) => departuresEn[it]))].join(", ")}.`,
  onlyDigests:
    "Every verdict, band and price is as in the published result; only digests of inputs differ.",
  firstDifference: (pointer: string, before: string, after: string) =>
    `The first difference to the published result is at ${pointer}: published ${before}, here ${after}.`,
  absent: "nothing",
  showLine: "Show the line",
  firstOf: (shown: number, all: number) => `The first ${shown} of ${all} operations:`,
  accounts: "The batch by account",
  accountColumns: {
    key: "account",
    operations: "operations",
    admitted: "admitted",
    deferred: "deferred",
    turnedAway: "turned away here",
    inconclusive: "inconclusive",
    band: "lowest to highest",
  },
  headings: {
    verdicts: "Verdicts",
    bands: "Bands",
    cost: "What it saves and costs",
    search: "What was searched",
  },
  certifying: "Adding the result up again…",
  certificateHolds: (checked: number) =>
    `A second program added the result up without the solver: all ${checked} claims hold.`,
  certificateFails: (pointer: string, found: string, expected: string) =>
    `Adding up refutes the result at ${pointer}: it says ${found}, and should say ${expected}.`,
  rerunOnly: "What a sum cannot settle",
  save: "Save the result",
};

const departuresJa: Readonly<Record<Departure, string>> = {
  batch: "バッチ",
  spec: "仕様",
  policy: "仕様",
  handlers: "ハンドラー",
  ledger: "台帳",
  generated: "生成したバッチ",
  "search bound": "探索の上限",
};

const ja: typeof en = {
  ...editingWords.ja,
  settings: "設定",
  batch: "バッチ",
  sample: "サンプル",
  generated: "生成する",
  ownBatch: "下で編集したもの",
  count: "操作の数",
  hotShare: "Dに触れる割合",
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
  took: (milliseconds) => `このブラウザーで ${milliseconds} ミリ秒。`,
  couldNotRun: "実行できず",
  same: "公開中と同じバイト列",
  sameText: (name, bytes) => `公開中の ${name} の ${bytes} バイトと同じです。`,
  other: "公開中と違うバイト列",
  otherText: (name) => `公開中のファイルから、公開中の ${name} とは違うバイト列が出ました。`,
  edited: "編集あり",
  departs: (departures) =>
    `公開中と違うもの：${[...new Set(departures.map((it) => departuresJa[it]))].join("、")}。`,
  onlyDigests: "判定はすべて公開中の結果と同じです。違うのは入力のダイジェストだけです。",
  firstDifference: (pointer, before, after) =>
    `公開中の結果との最初の違いは ${pointer}。公開中が ${before}、ここでは ${after}。`,
  absent: "なし",
  showLine: "該当する行を表示",
  firstOf: (shown, all) => `${all} 件のうち、はじめの ${shown} 件：`,
  accounts: "口座ごとのバッチ",
  accountColumns: {
    key: "口座",
    operations: "操作",
    admitted: "受理",
    deferred: "見送り",
    turnedAway: "ここで見送り",
    inconclusive: "判定不能",
    band: "最低から最高",
  },
  headings: {
    verdicts: "判定",
    bands: "帯",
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

export const workbenchWords = { en, ja };
