import { lookUp } from "@receipts/astro/views/names.ts";

/** Japanese names for the operations, rules and limits of this site's models. Other names stay untranslated. */
export const modelNames: Readonly<Record<string, string>> = {
  first: "1人目",
  second: "2人目",
  relay: "リレー",
  expense: "支出",
  correction: "訂正",
  amendment: "訂正",
  reader: "読み手",
  one: "1回目",
  two: "2回目",
  "no event is skipped": "イベントは失われない",
  "both events are delivered": "両方のイベントが配信される",
  "no correction is delivered before its expense": "訂正は支出より先に配信されない",
  "the correction is delivered": "訂正が配信される",
  "every operation comes to its end": "すべての操作が終わる",
  "nobody is told that nothing is owed": "「借りはない」と誰にも伝わらない",
  "the new amount is owed in the end": "最後には新しい額の借りになる",
  "somebody is told the new amount": "新しい額が誰かに伝わる",
  "the new amount is owed": "新しい額の借りになる",
  "no withdrawal is lost": "出金は失われない",
  "both have withdrawn": "2人とも出金した",
  "nothing is paid twice": "二重に支払われない",
  "it is paid": "支払われる",
  "non-negative": "残高は0以上",
  "credit-cap": "残高の上限",
  "d-stays-even": "Dは偶数のまま",
};

export function toJapaneseName(name: string): string {
  return lookUp(modelNames, name);
}
