export const messages = {
  copy: "Copy",
  copyCommand: "Copy the command",
  copied: "Copied",
  copyBlocked: "The browser did not allow copying. The text is selected.",
};

export type CopyMessages = typeof messages;
