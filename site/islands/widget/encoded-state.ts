/** The maximum length of a fragment. Longer links may break when they are shared, so none is created or accepted. */
export const fragmentLengthMax = 8000;

/** A widget's state as text, which contains no semicolon. */
export type EncodedState = { readonly text: string; readonly fitsInLink: boolean };
