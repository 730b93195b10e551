/** The steps of the guided tour, in order. */
export const tourStepNames = [
  "drift",
  "heal",
  "forge",
  "remains",
  "spend",
  "amend",
  "remove",
  "settle",
  "unsettle",
  "forgive",
  "rewrite",
  "force",
] as const;

/** The tour shows this many steps at first, and folds the others. */
export const unfoldedStepCount = 3;

export type TourStepName = (typeof tourStepNames)[number];
