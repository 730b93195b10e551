import type { SourceLocation } from "../bosatsu/tree/source.ts";

/** An error that prevents any verdict. It lies in the sources or in the question: a batch or a scenario. */
export type Fault = {
  /** Where it lies; "sources" stands for the sources as a whole. */
  readonly at:
    | { readonly tag: "source"; readonly place: SourceLocation }
    | { readonly tag: "question"; readonly pointer: string }
    | { readonly tag: "question text"; readonly line: number; readonly column: number }
    | { readonly tag: "sources" };
  /** What is wrong and what was expected, in sentences. */
  readonly message: string;
  /** How to mend it. */
  readonly hint: string | undefined;
};

/** Carries a fault to the engine's entry point, which returns it as a result. */
export class FaultError extends Error {
  readonly fault: Fault;
  constructor(fault: Fault) {
    super(fault.message);
    this.fault = fault;
  }
}

export function sourceFault(place: SourceLocation, message: string, hint?: string): FaultError {
  return new FaultError({ at: { tag: "source", place }, message, hint });
}

export function sourcesFault(message: string, hint?: string): FaultError {
  return new FaultError({ at: { tag: "sources" }, message, hint });
}

export function questionFault(pointer: string, message: string, hint?: string): FaultError {
  return new FaultError({ at: { tag: "question", pointer }, message, hint });
}
