import type { UndecidedReason } from "./undecided.ts";

/** An error that prevents a race from running. Its message is written for the user. */
export class RaceProblem extends Error {
  override readonly name = "RaceProblem";
  /** The line in the race's file. */
  declare readonly line?: number;

  constructor(message: string, line?: number) {
    super(message);
    // Test runners print every own property, even an undefined one.
    if (line !== undefined) this.line = line;
  }
}

/** Stops an exploration without a verdict. */
export class UndecidedError extends Error {
  override readonly name = "Undecided";
  readonly reason: UndecidedReason;

  constructor(reason: UndecidedReason) {
    super(reason.message);
    this.reason = reason;
  }
}

/** The failure of an HTTP request or a command. Its message, such as `HTTP 500`, is compared exactly. */
export class CallFailure extends Error {
  override readonly name = "CallFailure";
}
