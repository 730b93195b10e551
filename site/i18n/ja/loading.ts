import type { LoadingMessages } from "../en/loading.ts";

export const messages: LoadingMessages = {
  loading: "読み込んでいます…",
  failed:
    "ファイルを取得できませんでした。接続を確認して、もう一度試すか、ページを再読み込みしてください。",
};
