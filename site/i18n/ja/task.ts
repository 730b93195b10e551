import type { TaskMessages } from "../en/task.ts";

export const messages: TaskMessages = {
  stop: "止める",
  noReason: "理由は不明です",
  scriptUnavailable: "スクリプトをダウンロードできませんでした",
  tookTooLong: (seconds) => `${seconds}秒以内に終わりませんでした。`,
};
