export const messages = {
  stop: "Stop",
  noReason: "no reason given",
  tookTooLong: (seconds: number) => `Timed out after ${seconds} seconds.`,
};

export type TaskMessages = typeof messages;
