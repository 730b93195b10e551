/** Events dispatched on a schedule's figure. Those about a step carry its number as `detail`. */

/** Pictures and table were drawn anew: the present step has to be marked again. */
export const redrawn = "schedule-redrawn";

/** The reader moved to a step. A listener that updates the address itself prevents the default. */
export const stepped = "schedule-stepped";

/** Asks the controls to show a step. */
export const showStep = "schedule-show";
