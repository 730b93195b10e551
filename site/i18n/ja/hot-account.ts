import type { HotAccountMessages } from "../en/hot-account.ts";

export const messages: HotAccountMessages = {
  queue: {
    title: "振替ごとにロックする場合",
    description: "どの振替も、先の振替がすべてコミットするまで待ちます。",
  },
  batch: {
    title: "バッチごとに1回ロックし、1回コミットする場合",
    description: "すべての振替が同時にコミットします。",
  },
  waits: "待機",
  commits: "コミット",
  caption: "各行は、同じ口座を使う振替です。時間は右に進みます。",
};
