/**
 * Groups of Japanese synonyms. Each starts with the term that the pages use, followed by other translations, spellings
 * and readings. Loanwords are grouped with their Japanese names, since engineers type either.
 */
const synonymGroups: readonly (readonly string[])[] = [
  ["台帳", "帳簿", "元帳", "だいちょう"],
  ["仕訳", "しわけ", "仕分け"],
  ["明細", "めいさい"],
  ["残高", "ざんだか"],
  ["冪等", "べき等", "ベキ等", "べきとう", "巾等", "羃等"],
  ["テーブル", "てーぶる", "データベース表"],
  ["カラム", "データベース列"],
  ["リレー", "中継"],
  ["イベント", "出来事"],
  ["コンシューマ", "コンシューマー", "受け手"],
  ["インターリービング", "割り込み方"],
  ["チェッカー", "検査器"],
  ["アドバイザリロック", "アドバイザリーロック", "勧告的ロック", "勧告ロック"],
  ["再構築", "作り直し", "作り直す"],
  ["ダイジェスト", "指紋", "ハッシュ値"],
  ["影響範囲", "足跡", "フットプリント"],
  ["打ち消し", "取り消し仕訳", "赤伝"],
  ["貸倒れ", "貸し倒れ", "許すこと"],
  ["クエリ", "クエリー", "問い合わせ"],
  ["競合状態", "レースコンディション"],
  ["ハンドラー", "ハンドラ"],
  ["トリガー", "トリガ", "番人"],
  ["口座", "アカウント"],
];

const preferredTerms = new Map(
  synonymGroups.flatMap(([word = "", ...others]) => others.map((it) => [it, word])),
);
const synonymPattern = new RegExp(
  [...preferredTerms.keys()].sort((a, b) => b.length - a.length).join("|"),
  "g",
);

/** Replaces every synonym in a text with the term that the pages use. */
export function normalizeSynonyms(text: string): string {
  return text.replace(synonymPattern, (word) => preferredTerms.get(word) ?? word);
}

/** Most manuals exist only in English, so a Japanese term that no page contains is looked up by its English name. */
export const englishTerms: ReadonlyMap<string, string> = new Map([
  ["複式簿記", "double-entry"],
  ["デッドロック", "deadlock"],
  ["競合状態", "race condition"],
  ["分離レベル", "isolation level"],
  ["冪等キー", "idempotency key"],
  ["精算", "settle up"],
  ["インポート", "import"],
  ["エクスポート", "export"],
  ["バックアップ", "backup"],
  ["インストール", "install"],
  ["デプロイ", "deploy"],
  ["サンドボックス", "sandbox"],
  ["終了コード", "exit code"],
  ["ライセンス", "license"],
]);
