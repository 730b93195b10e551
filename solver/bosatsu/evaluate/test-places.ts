import { withoutTypes } from "../tree/expr-children.ts";
import type { SourceLocation } from "../tree/source.ts";
import { predef } from "../tree/type.ts";
import type { Data, Value } from "../tree/value.ts";
import { isData } from "./data.ts";
import type { Notes } from "./notes.ts";

/** Where an assertion is written. */
export type AssertionPlace = {
  readonly made: SourceLocation;
  /** Whether its message is a literal, so that `made` alone identifies it. */
  readonly isWhole: boolean;
  /** The list item that produced it, often a call of a helper function. */
  listed: SourceLocation | undefined;
};

export type TestPlaces = {
  readonly notes: Notes;
  readonly of: (assertion: Data) => AssertionPlace | undefined;
};

/** Remembers where the assertions of a run come from. */
export function testPlaces(): TestPlaces {
  const places = new WeakMap<Data, AssertionPlace>();
  const at = (value: Value) => (isData(value) ? places.get(value) : undefined);
  return {
    of: (assertion) => places.get(assertion),
    notes: {
      constructed: (ref, [, message], made) => {
        if (ref.package !== predef || ref.name !== "Assertion") return undefined;
        const isWhole = message !== undefined && withoutTypes(message).tag === "literal";
        return (value) => {
          if (value !== undefined && isData(value)) {
            places.set(value, { made, isWhole, listed: undefined });
          }
          return value;
        };
      },
      listed: (item, place) => {
        // What calls a parameter, as `map_List` does, says nothing of this assertion.
        const call = withoutTypes(item);
        const named = call.tag === "apply" ? withoutTypes(call.fn) : call;
        if (named.tag !== "global") return undefined;
        return (value) => {
          const known = at(value);
          if (known !== undefined) known.listed ??= place;
          return value;
        };
      },
    },
  };
}
