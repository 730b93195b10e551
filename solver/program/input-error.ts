import type { SourceLocation } from "../bosatsu/tree/source.ts";

/** An error that prevents any verdict. It is in the sources or in the input, which is a batch or a scenario. */
export type InputErrorInfo = {
  /**
   * Where the error is: at a location in a source file, at a JSON pointer or a text position in the input, or in the
   * sources as a whole.
   */
  readonly origin:
    | { readonly tag: "source"; readonly location: SourceLocation }
    | { readonly tag: "input pointer"; readonly pointer: string }
    | { readonly tag: "input text"; readonly line: number; readonly column: number }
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
  return new InputError({ origin: { tag: "source", location }, message, hint });
}

export function createInputError(message: string, hint?: string): InputError {
  return new InputError({ origin: { tag: "sources" }, message, hint });
}

export function createPointerError(pointer: string, message: string, hint?: string): InputError {
  return new InputError({ origin: { tag: "input pointer", pointer }, message, hint });
}
