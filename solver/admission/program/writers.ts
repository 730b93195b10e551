import type { CheckedPackage } from "../../bosatsu/tree/checked.ts";
import type { Expr, GlobalRef, TopLevel } from "../../bosatsu/tree/core.ts";
import { listExpressions } from "../../bosatsu/tree/expr-children.ts";
import { predef, type Type, unapply } from "../../bosatsu/tree/type.ts";
import { ioPackage } from "../../program/actions.ts";

/**
 * Returns whether a top-level Bosatsu value may write the cell, the mutable variable that holds the state. To write
 * it, code must mention both `write` and the cell, directly or through other values. The analysis is conservative:
 * `true` may be a false positive, but `false` is certain.
 */
export type WriteCheck = (value: GlobalRef) => boolean;

export function createWriteCheck(
  packages: readonly CheckedPackage[],
  cell: GlobalRef,
  state: Type,
): WriteCheck {
  const program = indexProgram(packages);
  const cellKey = getGlobalKey(cell);
  const cache = new Map<string, References>();
  // A state that can hold IO actions may hold one that writes, so reading it counts as a possible write.
  const canHoldActions = mayHoldActions(state, packages);
  return (value) => {
    const { writtenCells, hasIndirectWrite, globals } = collectReferences(
      getGlobalKey(value),
      program,
      cache,
    );
    if (writtenCells.has(cellKey)) return true;
    return globals.has(cellKey) && (hasIndirectWrite || canHoldActions);
  };
}

/** Everything that a value references, directly or transitively. */
type References = {
  readonly globals: Set<string>;
  /** The cells that are passed as the first argument of `write`. */
  readonly writtenCells: Set<string>;
  /** Whether `write` is used in a way that does not determine its cell. */
  hasIndirectWrite: boolean;
};

type DefinitionIndex = ReadonlyMap<string, Extract<TopLevel, { readonly tag: "value" }>>;

function indexProgram(packages: readonly CheckedPackage[]): DefinitionIndex {
  return new Map(
    packages.flatMap(({ resolved }) =>
      resolved.values.flatMap((value) =>
        value.tag === "value"
          ? [[getGlobalKey({ package: resolved.name, name: value.name }), value] as const]
          : [],
      ),
    ),
  );
}

/** Joins the names with a space, which no package name contains. */
function getGlobalKey({ package: packageName, name }: GlobalRef): string {
  return `${packageName} ${name}`;
}

const writeKey = getGlobalKey({ package: ioPackage, name: "write" });
const cellConstructorKey = getGlobalKey({ package: ioPackage, name: "cell" });

function collectReferences(
  start: string,
  program: DefinitionIndex,
  cache: Map<string, References>,
): References {
  const cached = cache.get(start);
  if (cached !== undefined) return cached;
  const references: References = {
    globals: new Set(),
    writtenCells: new Set(),
    hasIndirectWrite: false,
  };
  const pending = [start];
  for (let key = pending.pop(); key !== undefined; key = pending.pop()) {
    if (references.globals.has(key)) continue;
    references.globals.add(key);
    const value = program.get(key)?.value;
    if (value !== undefined) pending.push(...scanDefinition(value, program, references));
  }
  cache.set(start, references);
  return references;
}

/** Records the writes in one definition and lists the globals that it references. */
function scanDefinition(
  definition: Expr,
  program: DefinitionIndex,
  references: References,
): readonly string[] {
  const globals: string[] = [];
  const resolvedWrites = new Set<Expr>();
  for (const expr of listExpressions(definition)) {
    if (expr.tag === "apply" && isGlobal(expr.fn, writeKey)) {
      const target = resolveCell(expr.args[0], program);
      if (target !== undefined) {
        references.writtenCells.add(target);
        resolvedWrites.add(expr.fn);
      }
    }
    if (expr.tag !== "global") continue;
    const key = getGlobalKey(expr);
    if (key === writeKey && !resolvedWrites.has(expr)) references.hasIndirectWrite = true;
    globals.push(key);
  }
  return globals;
}

/**
 * Returns the global key of `target` if it is a top-level value defined directly by `cell(…)`. Only such a value is
 * certain to name one specific cell.
 */
function resolveCell(target: Expr | undefined, program: DefinitionIndex): string | undefined {
  if (target?.tag !== "global") return undefined;
  const key = getGlobalKey(target);
  const definition = stripTypeWrappers(program.get(key)?.value);
  return definition?.tag === "apply" && isGlobal(definition.fn, cellConstructorKey)
    ? key
    : undefined;
}

function stripTypeWrappers(expr: Expr | undefined): Expr | undefined {
  if (expr?.tag === "annotate") return stripTypeWrappers(expr.value);
  if (expr?.tag === "generic") return stripTypeWrappers(expr.body);
  return expr;
}

function isGlobal(expr: Expr, key: string): boolean {
  return expr.tag === "global" && getGlobalKey(expr) === key;
}

/** Returns whether a value of the type could contain an IO or a function; true when in doubt. */
function mayHoldActions(
  type: Type,
  packages: readonly CheckedPackage[],
  visitedTypes: Set<string> = new Set(),
): boolean {
  const { head, args } = unapply(type);
  if (args.some((argument) => mayHoldActions(argument, packages, visitedTypes))) return true;
  if (head.tag === "variable") return false;
  if (head.tag !== "constant") return true;
  // The types of the standard library (Predef) contain only values of their type arguments, except for function types.
  if (head.package === predef) return /^Fn\d+$/.test(head.name);
  const key = getGlobalKey(head);
  if (visitedTypes.has(key)) return false;
  visitedTypes.add(key);
  const checkedPackage = packages.find(({ resolved }) => resolved.name === head.package);
  const declaration = checkedPackage?.types.get(head.name)?.declaration;
  if (declaration === undefined || declaration.body.tag === "external") return true;
  if (declaration.body.tag === "alias")
    return mayHoldActions(declaration.body.type, packages, visitedTypes);
  return declaration.body.constructors.some(
    ({ fields, existentials }) =>
      existentials.length > 0 ||
      fields.some((field) => mayHoldActions(field.type, packages, visitedTypes)),
  );
}
