import type { CheckedPackage } from "../tree/checked.ts";
import { predef, type Type } from "../tree/type.ts";
import { type Externals, emptyList, type Value } from "../tree/value.ts";
import type { AssertionTracker } from "./assertion-locations.ts";
import { asFn } from "./code.ts";
import { asData, getField } from "./data.ts";
import { evaluate, findMissingExternals } from "./evaluate.ts";
import { type ProgHost, runProg } from "./hosts/prog.ts";
import { EvaluationLimit } from "./limit.ts";
import { flattenTest, type TestLine } from "./test-lines.ts";
import { collectTransitiveImports } from "./transitive-imports.ts";

/** The outcome of a package's tests. */
export type PackageTestOutcome =
  | { readonly tag: "tested"; readonly package: string; readonly lines: readonly TestLine[] }
  | { readonly tag: "untested"; readonly package: string }
  /** The tests could not run to completion. */
  | { readonly tag: "error"; readonly package: string; readonly message: string };

export type TestHost = {
  readonly externals: Externals;
  readonly prog: ProgHost;
  /** Runs the tests on the explicit-stack interpreter from the start, instead of only after a stack overflow. */
  readonly useExplicitStack?: boolean;
  /** Records the source positions of assertions, if given. */
  readonly assertionTracker?: AssertionTracker | undefined;
};

/**
 * Runs the tests of one package: its last value of type `ProgTest` or, if it has none, its last value of type `Test`.
 * A failure does not stop the remaining tests. `packages` must be in dependency order.
 */
export function testPackage(
  tested: CheckedPackage,
  packages: readonly CheckedPackage[],
  host: TestHost,
): PackageTestOutcome {
  const { name } = tested.resolved;
  const entry = findEntry(tested);
  if (entry.tag === "none") return { tag: "untested", package: name };
  if (entry.tag === "error") return { ...entry, package: name };
  const needed = collectTransitiveImports(packages, name);
  const missing = findMissingExternals(needed, host.externals);
  if (missing.length > 0) {
    const message = `no implementation is available for the external ${missing.join(", ")}`;
    return { tag: "error", package: name, message };
  }
  try {
    const test = evaluateTestEntry(entry, name, needed, host);
    return { tag: "tested", package: name, lines: flattenTest(test, host.assertionTracker) };
  } catch (thrown) {
    if (!(thrown instanceof EvaluationLimit)) throw thrown;
    return { tag: "error", package: name, message: thrown.message };
  }
}

type TestEntry =
  | { readonly tag: "Test" | "ProgTest"; readonly value: string }
  | { readonly tag: "none" }
  | { readonly tag: "error"; readonly message: string };

function findEntry({ resolved, valueTypes }: CheckedPackage): TestEntry {
  const tests = resolved.values.flatMap(({ name: value }) => {
    const tag = getTestKind(valueTypes.get(value));
    return tag === undefined ? [] : [{ tag, value }];
  });
  const last = tests.at(-1);
  const program = tests.findLast(({ tag }) => tag === "ProgTest");
  if (last === undefined || program === undefined || last === program) {
    return last ?? { tag: "none" };
  }
  const message = `the Test ${last.value} would not run, because it is defined after the ProgTest ${program.value}`;
  return { tag: "error", message };
}

function getTestKind(type: Type | undefined): "Test" | "ProgTest" | undefined {
  if (type?.tag !== "constant") return undefined;
  if (type.package === predef && type.name === "Test") return "Test";
  return type.package === "Bosatsu/Prog" && type.name === "ProgTest" ? "ProgTest" : undefined;
}

function evaluateTestEntry(
  { tag, value: entry }: Extract<TestEntry, { readonly value: string }>,
  packageName: string,
  needed: readonly CheckedPackage[],
  { externals, prog, assertionTracker, useExplicitStack }: TestHost,
): Value {
  const evaluation = evaluate(needed, externals, {
    useExplicitStack,
    hooks: assertionTracker?.hooks,
  });
  const value = evaluation.value(packageName, entry);
  if (tag === "Test") return value;
  // A ProgTest holds a function that takes the command-line arguments.
  const program = evaluation.call(asFn(getField(asData(value), 1)), emptyList);
  const outcome = runProg(program, prog, evaluation.call);
  if (outcome.ok) return outcome.value;
  return [0, false, `${packageName}::${entry} failed with an uncaught error`];
}
