/** Events dispatched on a schedule's figure. Events that concern a step carry the step number as `detail`. */

/** The chart and the table were redrawn, so the current step must be highlighted again. */
export const scheduleRedrawnEvent = "schedule-redrawn";

/** The reader moved to a step. Only the lab's figure reports it. */
export const stepChangedEvent = "schedule-stepped";

/** Asks the controls to show a step. */
export const showStepEvent = "schedule-show";
