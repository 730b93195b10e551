/** The steps of the guided tour, in order. */
export const tourStepNames = [
  "spend",
  "amend",
  "remove",
  "settle",
  "unsettle",
  "forgive",
  "rewrite",
  "force",
  "drift",
  "heal",
  "forge",
  "remains",
] as const;

export type TourStepName = (typeof tourStepNames)[number];
