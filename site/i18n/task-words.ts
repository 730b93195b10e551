const en = {
  stop: "Stop",
  noReason: "no reason given",
  tookTooLong: (seconds: number) => `Timed out after ${seconds} seconds.`,
};

const ja: typeof en = {
  stop: "止める",
  noReason: "理由は不明です",
  tookTooLong: (seconds) => `${seconds} 秒以内に答えが出ませんでした。`,
};

export const taskMessages = { en, ja };
