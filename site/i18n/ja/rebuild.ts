import type { RebuildMessages } from "../en/rebuild.ts";

export const messages: RebuildMessages = {
  scene: "京都を旅行する3人の残高（円）です。マイナスは支払う側です。",
  delete: "削除",
  rebuild: "再構築",
  noBalance: "削除済み",
  prompt: "残高を削除してから、下の明細をもとに再構築してください。",
  deleted: "残高は消えましたが、明細はすべて残っています。",
  rebuilt: (name, addition) => `残高は各列の合計です。${name}の場合：${addition}`,
  history: "明細：支払った額はプラス、負担する額はマイナス",
  paid: "支払い",
  share: "負担",
  caption: "PostgreSQLでもこの残高を削除して再構築し、同じ結果になりました。",
};
