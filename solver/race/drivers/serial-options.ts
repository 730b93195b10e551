import type { CallOutcome } from "../scheduler/participant.ts";
import type { CoverageOptions } from "./coverage.ts";
import type { SerialRunOptions } from "./serial-runs.ts";

/** What the default rule needs from a front end. */
export type SerialOptions = SerialRunOptions & {
  /** Returns the reply to a request or command that did not fail. If given, it is compared instead of query results. */
  readonly readReply?: (outcome: CallOutcome | undefined) => Reply | undefined;
  /** Whether it is a failure if a function always returns the same, and its reads match no serial order. */
  readonly isStrict?: boolean | undefined;
  /** Recognizes the exceptions that a call may throw although it throws them in no serial order. */
  readonly isExpectedError?: (error: unknown) => boolean;
  readonly coverage: CoverageOptions;
  /** Returns the HTTP status or the exit code of a call. */
  readonly formatStatus?: (outcome: CallOutcome) => string;
  /** The oids of the tables that are not compared. */
  readonly ignoredOids: ReadonlySet<number>;
};

/** What an application told a caller. */
export type Reply = {
  /** The HTTP status, or 0 for a command that sent no request. */
  readonly status: number;
  /** The codes or messages of the errors in a GraphQL response, if it has any. */
  readonly errors?: string | undefined;
  /** The `Location` header. */
  readonly location?: string | undefined;
  readonly tokens?: readonly Token[] | undefined;
};

/** A value in a response that may be a credential. */
export type Token = {
  /** The name of its field, cookie or header. */
  readonly name: string;
  readonly value: string;
  /** Whether its name or its format says that it is one. */
  readonly isDeclared: boolean;
};
