import { stripTypeAnnotations } from "../tree/expr-children.ts";
import type { SourceLocation } from "../tree/source.ts";
import { predef } from "../tree/type.ts";
import type { Data, Value } from "../tree/value.ts";
import { isData } from "./data.ts";
import type { ValueHooks } from "./value-hooks.ts";

/** The source locations of an assertion. */
export type AssertionLocation = {
  readonly createdAt: SourceLocation;
  /** True if the assertion's message is a literal, in which case `createdAt` alone identifies the assertion. */
  readonly hasLiteralMessage: boolean;
  /** The location of the list item that produced the assertion, which is often a call of a helper function. */
  listItem: SourceLocation | undefined;
};

export type AssertionTracker = {
  readonly hooks: ValueHooks;
  readonly getLocation: (assertion: Data) => AssertionLocation | undefined;
};

/** Creates evaluator hooks that record the source location of each assertion that a program constructs. */
export function createAssertionTracker(): AssertionTracker {
  const locations = new WeakMap<Data, AssertionLocation>();
  const findLocation = (value: Value) => (isData(value) ? locations.get(value) : undefined);
  return {
    getLocation: (assertion) => locations.get(assertion),
    hooks: {
      onConstruct: (ref, [, message], createdAt) => {
        if (ref.package !== predef || ref.name !== "Assertion") return undefined;
        const hasLiteralMessage =
          message !== undefined && stripTypeAnnotations(message).tag === "literal";
        return (value) => {
          if (value !== undefined && isData(value)) {
            locations.set(value, { createdAt, hasLiteralMessage, listItem: undefined });
          }
          return value;
        };
      },
      onListItem: (item, location) => {
        // A function that calls its parameter, as `map_List` does, is not a useful location for this assertion.
        const call = stripTypeAnnotations(item);
        const callee = call.tag === "apply" ? stripTypeAnnotations(call.fn) : call;
        if (callee.tag !== "global") return undefined;
        return (value) => {
          const tracked = findLocation(value);
          if (tracked !== undefined) tracked.listItem ??= location;
          return value;
        };
      },
    },
  };
}
