import type { ResponseStructure } from "../common/response-structure.ts";

/** What an application told a caller. */
export type Reply = {
  /** The HTTP status, or 0 for a command that sent no request. */
  readonly status: number;
  /** The codes or messages of the errors in a GraphQL or JSON-RPC response, if it has any. */
  readonly errors?: string | undefined;
  /** The `Location` header. */
  readonly location?: string | undefined;
  /** The structure of the body, unless the status or `errors` already show a refusal. */
  readonly structure?: ResponseStructure | undefined;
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
