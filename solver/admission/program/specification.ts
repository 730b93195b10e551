import type { Evaluation } from "../../bosatsu/evaluate/evaluate.ts";
import type { CheckedPackage } from "../../bosatsu/tree/checked.ts";
import type { SourceLocation } from "../../bosatsu/tree/source.ts";
import type { Type } from "../../bosatsu/tree/type.ts";
import type { Data, Fn, Value } from "../../bosatsu/tree/value.ts";
import {
  argumentsOf,
  type Exported,
  exportedValues,
  isClosed,
  placeOf,
} from "../../program/exported.ts";
import { sourceFault, sourcesFault } from "../../program/fault.ts";
import { dataIn, fieldIn, fnIn, listIn, listOf, textIn } from "../../program/values.ts";

/** The package whose types a specification is made of. */
export const specPackage = "Yichus/Spec";

/** A specification with its functions still to be called. */
export type Specification = {
  readonly cell: string;
  readonly state: Type;
  readonly initial: Value;
  readonly view: View;
  /** By the name of the operation, in the order declared. */
  readonly operations: ReadonlyMap<string, DeclaredOperation>;
  readonly bounds: readonly DeclaredBound[];
  readonly properties: readonly DeclaredProperty[];
  /** Returns the initial balance of a key that the state lacks, as an Option[Int]. */
  readonly newKey: Fn | undefined;
  readonly place: SourceLocation;
};

/** What is declared of one operation. */
export type DeclaredOperation = {
  readonly rules: readonly Rule[];
  readonly rows: readonly Row[];
};

/** A condition on the input; an operation that fails it is refused. */
export type Rule = { readonly name: string; readonly holds: Fn };

export type View =
  | { readonly tag: "balances"; readonly items: Fn; readonly balance: Fn }
  | { readonly tag: "entries"; readonly entries: Fn; readonly balance: Fn };

/** Inc or Dec; which of the two is a debit depends on the amount. */
type Row = { readonly sign: "increase" | "decrease"; readonly key: Fn; readonly amount: Fn };

type DeclaredBound = {
  readonly name: string;
  readonly kind: "at_least" | "at_most";
  /** `undefined` for every key, and for a sum. */
  readonly key: string | undefined;
  /** The keys whose sum is bounded. */
  readonly sum: readonly string[] | undefined;
  readonly limit: Fn;
};

export type DeclaredProperty = {
  readonly name: string;
  readonly scope: "step" | "commit";
  readonly keys: readonly string[];
  readonly predicate: Fn;
};

/**
 * Returns the one value of type `Spec[state]` among the packages: exported, or the last value of a package
 * that exports none.
 */
export function findSpecification(
  packages: readonly CheckedPackage[],
  evaluation: Evaluation,
): Specification {
  const found = packages.flatMap(specificationsIn);
  const [first, second] = found;
  if (first === undefined) {
    throw sourcesFault(
      "No package exports a specification, a value of type Spec[state] from Yichus/Spec.",
      "Add the file that declares it to the command, or export the value.",
    );
  }
  if (second !== undefined) {
    throw sourceFault(
      second.place,
      `There are two specifications: ${nameOf(first)} and ${nameOf(second)}.`,
      "Pass only one of the two files.",
    );
  }
  const [state] = argumentsOf(first.type, specPackage, "Spec") ?? [];
  if (state === undefined || !isClosed(state)) {
    throw sourceFault(
      first.place,
      `The state type of ${nameOf(first)} cannot be inferred.`,
      "Annotate the value, as in `spec: Spec[Dict[String, Int]] = ...`.",
    );
  }
  const value = evaluation.value(first.package.resolved.name, first.global);
  const newKey = findDefault(packages, evaluation);
  return { ...readSpec(value, first.place), state, newKey, place: first.place };
}

function findDefault(packages: readonly CheckedPackage[], evaluation: Evaluation): Fn | undefined {
  const [first, second] = exportedValues(packages).filter(
    ({ type }) => argumentsOf(type, specPackage, "Default") !== undefined,
  );
  if (second !== undefined) {
    throw sourceFault(second.place, "This is a second Default, but a program may have only one.");
  }
  if (first === undefined) return undefined;
  return fnIn(dataIn(evaluation.value(first.package.resolved.name, first.global)), 1);
}

function specificationsIn(checked: CheckedPackage): readonly Exported[] {
  const isSpec = ({ type }: { type: Type }): boolean =>
    argumentsOf(type.tag === "forall" ? type.body : type, specPackage, "Spec") !== undefined;
  const exported = exportedValues([checked]).filter(isSpec);
  const last = checked.resolved.values.findLast((value) => value.tag === "value");
  const type = last === undefined ? undefined : checked.valueTypes.get(last.name);
  if (exported.length > 0 || last === undefined || type === undefined || !isSpec({ type })) {
    return exported;
  }
  const { name } = last;
  return [{ package: checked, name, global: name, type, place: placeOf(checked, name) }];
}

function nameOf({ package: checked, name }: Exported): string {
  return `${checked.resolved.name}::${name}`;
}

// The fields below follow the declarations in library/yichus-spec.bosatsu.

function readSpec(
  value: Value,
  place: SourceLocation,
): Omit<Specification, "state" | "newKey" | "place"> {
  const spec = dataIn(value);
  const operations = new Map<string, DeclaredOperation>();
  for (const item of listIn(spec, 4)) {
    const operation = dataIn(item);
    const name = textIn(operation, 1);
    if (operations.has(name)) {
      throw sourceFault(
        place,
        `The specification declares the operation \`${name}\` twice.`,
        "Put all its rows into one Operation.",
      );
    }
    operations.set(name, readDeltas(listIn(operation, 2).map(dataIn)));
  }
  const bounds = listIn(spec, 5).map(readBound);
  const properties = listIn(spec, 6).map(readProperty);
  refuseRepeats([...bounds, ...properties], place);
  return {
    cell: textIn(spec, 1),
    initial: fieldIn(spec, 2),
    view: readView(fieldIn(spec, 3)),
    operations,
    bounds,
    properties,
  };
}

/** Rejects duplicate names, because refusals identify bounds and properties by name. */
function refuseRepeats(named: readonly { readonly name: string }[], place: SourceLocation): void {
  const seen = new Set<string>();
  for (const { name } of named) {
    if (seen.has(name)) {
      throw sourceFault(
        place,
        `Two bounds or properties are named "${name}".`,
        "Rename one: results identify bounds and properties by name.",
      );
    }
    seen.add(name);
  }
}

function readView(value: Value): View {
  const view = dataIn(value);
  return view[0] === 0
    ? { tag: "balances", items: fnIn(view, 1), balance: fnIn(view, 2) }
    : { tag: "entries", entries: fnIn(view, 1), balance: fnIn(view, 2) };
}

/** Splits deltas into rules and rows. The tags are 0 for `Inc`, 1 for `Dec` and 2 for `Require`. */
function readDeltas(deltas: readonly Data[]): DeclaredOperation {
  return {
    rules: deltas.flatMap((delta) =>
      delta[0] === 2 ? [{ name: textIn(delta, 1), holds: fnIn(delta, 2) }] : [],
    ),
    rows: deltas.flatMap((delta) => {
      if (delta[0] === 2) return [];
      const sign = delta[0] === 0 ? "increase" : "decrease";
      return [{ sign, key: fnIn(delta, 1), amount: fnIn(delta, 2) }];
    }),
  };
}

function readBound(value: Value): DeclaredBound {
  const bound = dataIn(value);
  const keys = dataIn(fieldIn(bound, 2));
  return {
    name: textIn(bound, 1),
    kind: bound[0] === 0 ? "at_least" : "at_most",
    key: keys[0] === 0 ? textIn(keys, 1) : undefined,
    sum: keys[0] === 2 ? textsIn(fieldIn(keys, 1)) : undefined,
    limit: fnIn(bound, 3),
  };
}

function readProperty(value: Value): DeclaredProperty {
  const property = dataIn(value);
  return {
    name: textIn(property, 1),
    scope: property[0] === 0 ? "step" : "commit",
    keys: textsIn(fieldIn(property, 2)),
    predicate: fnIn(property, 3),
  };
}

function textsIn(list: Value): readonly string[] {
  return listOf(list).map((item) => {
    if (typeof item !== "string") throw new TypeError(`a key is ${typeof item}`);
    return item;
  });
}
