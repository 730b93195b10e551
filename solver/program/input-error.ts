import type { SourceLocation } from "../bosatsu/tree/source.ts";

/** An error that prevents any verdict. It is in the sources or in the input, which is a batch or a scenario. */
export type InputErrorInfo = {
  /** The error's location. "sources" means the sources as a whole, and "question" means the batch or scenario. */
  readonly at:
    | { readonly tag: "source"; readonly place: SourceLocation }
    | { readonly tag: "question"; readonly pointer: string }
    | { readonly tag: "question text"; readonly line: number; readonly column: number }
    | { readonly tag: "sources" };
  /** What is wrong and what was expected, as full sentences. */
  readonly message: string;
  /** How to fix the error. */
  readonly hint: string | undefined;
};

/** Carries an error's details to the entry point of admission or the model checker, which returns them as a result. */
export class InputError extends Error {
  readonly info: InputErrorInfo;
  constructor(info: InputErrorInfo) {
    super(info.message);
    this.info = info;
  }
}

export function createSourceError(
  location: SourceLocation,
  message: string,
  hint?: string,
): InputError {
  return new InputError({ at: { tag: "source", place: location }, message, hint });
}

export function createInputError(message: string, hint?: string): InputError {
  return new InputError({ at: { tag: "sources" }, message, hint });
}

export function createPointerError(pointer: string, message: string, hint?: string): InputError {
  return new InputError({ at: { tag: "question", pointer }, message, hint });
}
