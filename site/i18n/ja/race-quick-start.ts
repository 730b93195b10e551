import type { RaceQuickStartMessages } from "../en/race-quick-start.ts";

export const messages: RaceQuickStartMessages = {
  text: "ここまでの結果は、yichusで調べたものです。yichusは、実際のPostgreSQLでトランザクションの実行順序をすべて試し、失敗する順序を表示します。SQLで書くことも、テストから自分の関数を呼ぶこともできます。NodeとPostgreSQL 15以降が必要です。",
  quickStart: "競合テストのクイックスタート",
  install: "インストール",
};
