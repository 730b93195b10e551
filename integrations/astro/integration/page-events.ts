// The messages from the development server to `../browser/update-in-place.ts`. They name no file and no run.

/** Announces that a post or one of the browser's scripts has been saved. */
export const saveEvent = "receipts:save";

export type SaveEvent = { readonly isScript: boolean };

/** The key that marks a reload for which a patch of the page is enough. */
export const patchMark = "receiptsPatch";
