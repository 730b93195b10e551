import { formatJapaneseDate } from "@receipts/formats/text/long-date.ts";
import type { Translate } from "../names.ts";
import type { LedgerText } from "./english.ts";

const kinds = {
  journals: {
    EXPENSE: "支出",
    EXPENSE_REVERSAL: "支出の逆仕訳",
    SETTLEMENT: "支払い",
    SETTLEMENT_REVERSAL: "支払いの逆仕訳",
    WRITE_OFF: "帳消し",
    WRITE_OFF_REVERSAL: "帳消しの逆仕訳",
    EXCHANGE: "両替",
    EXCHANGE_REVERSAL: "両替の逆仕訳",
  },
  postings: {
    EXPENSE_PAID: "立て替え",
    EXPENSE_SHARE: "負担分",
    SETTLE_PAY: "支払う",
    SETTLE_RECEIVE: "受け取る",
    WRITE_OFF_DEBTOR: "借りが減る",
    WRITE_OFF_CREDITOR: "貸しが減る",
    EXCHANGE_GIVE: "渡す",
    EXCHANGE_TAKE: "受け取る",
  },
  reversedWriteOff: { WRITE_OFF_DEBTOR: "借りが増える", WRITE_OFF_CREDITOR: "貸しが増える" },
  refund: {
    EXPENSE: "返金",
    EXPENSE_REVERSAL: "返金の逆仕訳",
    EXPENSE_PAID: "受け取り",
    EXPENSE_SHARE: "取り分",
  },
};

const steps: LedgerText["steps"] = {
  payment: (payer, payee) => `${payer}から${payee}への支払い`,
  writeOff: (creditor, debtor) => `${creditor}が${debtor}の借りを帳消し`,
  settlingUp: "精算",
  changes: {
    edited: "修正",
    deleted: "削除",
    undone: "取り消し",
    editUndone: "修正の取り消し",
    restored: "復元",
  },
  changed: (entry, change) => `${entry}（${change}）`,
};

const findings = {
  checks: {
    unbalancedJournals: "通貨ごとの合計がゼロにならない仕訳",
    unbalancedGroups: "通貨ごとの合計がゼロにならないグループ",
    driftedBalances: "明細の合計と違う残高",
    parkedEvents: "退避中のイベント",
  },
  deep: {
    unsealedJournals: "宣言と行数の違う仕訳",
    strayPostings: "仕訳がない、または別のグループにある明細",
    faultyReversals: "ちょうど1件の仕訳と対応していない逆仕訳",
    faultyVersions: "バージョンが抜けている支出、有効なバージョンが2つある支出",
    misstampedBalances: "最後に動かした仕訳の記録が違う残高",
    brokenChains: "ハッシュチェーンが一致しない仕訳",
    eventlessJournals: "元になるイベントのない仕訳",
    mismatchedJournals: "元のイベントと一致しない仕訳",
    futureEvents: "このデータベースで書かれたはずのないイベント",
    exponentFaults: "小数点以下の桁数がデータベースとプログラムで違う通貨",
    weakGuards: "欠けているか、変更されたトリガーと権限",
  },
  fields: {
    group: "グループ",
    journal: "仕訳",
    member: "メンバー",
    currency: "通貨",
    sum: "合計",
    projected: "保存された値",
    computed: "明細の合計",
    before: "前",
    after: "後",
    event: "イベント",
    reason: "理由",
    problem: "問題",
    sequence: "仕訳",
    digest: "アンカーの値",
    found: "現在の値",
    since: "いつから",
  },
  problems: {
    sequence: "手前の仕訳が欠けています",
    payload: "内容がダイジェストと一致しません",
    chain: "ダイジェストが直前の仕訳とつながりません",
    postings: "明細がイベントと異なります",
    header: "日付、種類、キー、グループのいずれかがイベントと異なります",
    invalid_event: "イベントを読み取れないか、イベントから明細を作れません",
    nothing_to_reverse: "元の仕訳がありません",
    wrong_kind: "種類が元の仕訳と対応しません",
    wrong_key: "キーが元の仕訳と対応しません",
    not_the_negation: "明細が元の仕訳の符号を反転したものになっていません",
    gap: "バージョンが抜けています",
    several_live: "有効なバージョンが複数あります",
  },
};

/** Returns the Japanese text of the ledger views. */
export function createJapaneseText(translateTitle: Translate): LedgerText {
  return {
    translateTitle,
    formatDate: formatJapaneseDate,
    ...kinds,
    steps,
    stepsTitle: (group) => `「${translateTitle(group)}」のステップ`,
    journalTable: (group) => `「${translateTitle(group)}」の仕訳（追記された順）`,
    journalsTitle: (group) => `「${translateTitle(group)}」の仕訳`,
    balanceTable: (group) => `「${translateTitle(group)}」の残高（プラスは貸し、マイナスは借り）`,
    unnamedGroup: "名前のないグループ",
    postingType: "種類",
    member: "メンバー",
    credit: "支払額",
    debit: "負担額",
    balance: "残高",
    currency: "通貨",
    reverses: (sequence) => `仕訳${sequence}の逆仕訳`,
    scanned: (journals, postings, balances) =>
      `仕訳${journals}件、明細${postings}行、残高${balances}行を調べました。`,
    check: "検査項目",
    findingsColumn: "結果",
    passedChecks: (count) => `問題がなかった検査：${count}件`,
    report: "検査項目と結果",
    findings: "検出された問題",
    ...findings,
    noRow: "行なし",
    clean: "問題なし",
    lostHeads: "ハッシュチェーンから消えたアンカー",
    minorUnits: (amount) => `${amount}（最小通貨単位）`,
  };
}
