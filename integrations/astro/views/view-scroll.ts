/** The class of a view's scrolling box. `not-content` turns off the prose styles of Starlight. */
export const viewScroll = "receipts-view scroll not-content";
