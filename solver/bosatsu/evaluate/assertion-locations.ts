import { withoutTypes } from "../tree/expr-children.ts";
import type { SourceLocation } from "../tree/source.ts";
import { predef } from "../tree/type.ts";
import type { Data, Value } from "../tree/value.ts";
import { isData } from "./data.ts";
import type { ValueHooks } from "./value-hooks.ts";

/** Where an assertion is written. */
export type AssertionLocation = {
  readonly createdAt: SourceLocation;
  /** Whether its message is a literal, so that its creation site alone identifies it. */
  readonly hasLiteralMessage: boolean;
  /** The list item that produced it, often a call of a helper function. */
  listItem: SourceLocation | undefined;
};

export type AssertionTracker = {
  readonly hooks: ValueHooks;
  readonly getLocation: (assertion: Data) => AssertionLocation | undefined;
};

/** Remembers where the assertions of a run come from. */
export function createAssertionTracker(): AssertionTracker {
  const locations = new WeakMap<Data, AssertionLocation>();
  const findLocation = (value: Value) => (isData(value) ? locations.get(value) : undefined);
  return {
    getLocation: (assertion) => locations.get(assertion),
    hooks: {
      onConstruct: (ref, [, message], createdAt) => {
        if (ref.package !== predef || ref.name !== "Assertion") return undefined;
        const hasLiteralMessage = message !== undefined && withoutTypes(message).tag === "literal";
        return (value) => {
          if (value !== undefined && isData(value)) {
            locations.set(value, { createdAt, hasLiteralMessage, listItem: undefined });
          }
          return value;
        };
      },
      onListItem: (item, location) => {
        // A function that calls its parameter, as `map_List` does, is not a useful location for this assertion.
        const call = withoutTypes(item);
        const callee = call.tag === "apply" ? withoutTypes(call.fn) : call;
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
