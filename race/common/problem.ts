import type { UndecidedReason } from "./undecided.ts";

/** An error that prevents a race from running. Its message is written for the user. */
export class RaceProblem extends Error {
  override readonly name = "RaceProblem";
  /** The line number in the race file, if the error has one. */
  declare readonly line?: number;

  constructor(message: string, line?: number) {
    super(message);
    // Test runners print every own property, even an undefined one.
    if (line !== undefined) this.line = line;
  }
}

/** An error in a rule. */
export class RuleProblem extends RaceProblem {}

/** Thrown to stop exploring interleavings before it is known whether the race passes. */
export class UndecidedError extends Error {
  override readonly name = "Undecided";
  readonly reason: UndecidedReason;

  constructor(reason: UndecidedReason) {
    super(reason.message);
    this.reason = reason;
  }
}

/**
 * The failure of an HTTP request or a command. Two such failures count as the same only if their messages, such as
 * `HTTP 500`, are identical.
 */
export class CallFailure extends Error {
  override readonly name = "CallFailure";
}
