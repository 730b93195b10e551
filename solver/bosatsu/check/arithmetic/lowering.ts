import type { CheckedPackage } from "../../tree/checked.ts";
import type { CorePattern, Expr, ExprOf, LocalId } from "../../tree/core.ts";
import { stripTypeAnnotations } from "../../tree/expr-children.ts";
import type { DeclaredTypes } from "../declared-types.ts";
import { qualifyName } from "../declared-types.ts";
import type { BindingSite } from "./binding-sites.ts";
import { findBindingSites } from "./binding-sites.ts";
import type { Formula } from "./formula.ts";
import type { SymbolicValue, SymbolicVariables } from "./symbol.ts";
import { createVariables } from "./symbol.ts";

/** The state of symbolic evaluation (`lower.ts`) for one top-level value. */
export type LoweringState = {
  readonly variables: SymbolicVariables;
  readonly declared: DeclaredTypes;
  readonly packages: ReadonlyMap<string, CheckedPackage>;
  readonly budget: { steps: number; depth: number };
  readonly sites: Map<Expr, ReadonlyMap<LocalId, BindingSite>>;
  /** A cache, so that two mentions of a top-level name have the same value. */
  readonly globals: Map<string, GlobalEntry>;
};

type GlobalEntry = {
  readonly definition: InlinableDefinition | undefined;
  symbolicValue: SymbolicValue | undefined;
};

/** The symbolic values of a definition's locals during one call. */
export type LoweringFrame = {
  readonly checked: CheckedPackage;
  /** Distinguishes the opaque values of different calls. Empty for the definition that is being checked. */
  readonly prefix: string;
  readonly sites: ReadonlyMap<LocalId, BindingSite>;
  readonly locals: Map<LocalId, SymbolicValue>;
  readonly exprs: Map<Expr, SymbolicValue>;
  readonly patterns: Map<CorePattern, Formula>;
};

/** Beyond this many steps, or this depth of nesting, expressions are treated as opaque values. */
const stepsMax = 20_000;
export const depthMax = 100;

export function createLowering(
  declared: DeclaredTypes,
  packages: ReadonlyMap<string, CheckedPackage>,
): LoweringState {
  const budget = { steps: 0, depth: 0 };
  const variables = createVariables();
  return { variables, declared, packages, budget, sites: new Map(), globals: new Map() };
}

export function createFrame(
  { sites }: LoweringState,
  checked: CheckedPackage,
  root: Expr,
  prefix: string,
): LoweringFrame {
  const bindingSites = sites.get(root) ?? findBindingSites(root);
  sites.set(root, bindingSites);
  return {
    checked,
    prefix,
    sites: bindingSites,
    locals: new Map(),
    exprs: new Map(),
    patterns: new Map(),
  };
}

/** Resets the step budget for the next proof. */
export function resetBudget({ budget }: LoweringState): void {
  budget.steps = stepsMax;
}

// Definitions

type GlobalReference = ExprOf<"global">;

export type InlinableDefinition = {
  readonly name: string;
  readonly checked: CheckedPackage;
  readonly value: Expr;
  readonly lambda: ExprOf<"lambda"> | undefined;
};

/** Follows aliases such as `operator - = sub` to the original name. */
export function resolveAlias(lowering: LoweringState, global: GlobalReference): GlobalReference {
  let resolved = global;
  for (let aliasCount = 0; aliasCount < depthMax; aliasCount += 1) {
    const value = getInlinableDefinition(lowering, resolved)?.value;
    if (value?.tag !== "global") break;
    resolved = value;
  }
  return resolved;
}

/** Returns the definition of a name, if it can be inlined. */
export function getInlinableDefinition(
  lowering: LoweringState,
  global: GlobalReference,
): InlinableDefinition | undefined {
  return getGlobal(lowering, global).definition;
}

export function getGlobal(
  lowering: LoweringState,
  { package: owner, name }: GlobalReference,
): GlobalEntry {
  const key = qualifyName(owner, name);
  const entry = lowering.globals.get(key) ?? {
    definition: findDefinition(lowering, owner, name),
    symbolicValue: undefined,
  };
  lowering.globals.set(key, entry);
  return entry;
}

function findDefinition(
  { packages }: LoweringState,
  owner: string,
  name: string,
): InlinableDefinition | undefined {
  const checked = packages.get(owner);
  const topLevel = checked?.resolved.values.find((it) => it.name === name);
  if (checked === undefined || topLevel?.tag !== "value" || topLevel.recursive || topLevel.broken)
    return undefined;
  const value = stripTypeAnnotations(topLevel.value);
  const lambda = value.tag === "lambda" ? value : undefined;
  return { name: qualifyName(owner, name), checked, value, lambda };
}
