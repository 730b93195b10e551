import type { DeclarationError } from "../../tree/problem-type.ts";
import type { Kind, Type, Variance } from "../../tree/type.ts";
import { star, unapply } from "../../tree/type.ts";
import { composeVariance, joinVariance, kindAllows, varianceAllows } from "./kind.ts";

/**
 * Infers the least variances of a type's parameters that all uses allow. The argument positions of a
 * higher-kinded parameter start invariant, which accepts most types, and are narrowed if that breaks a
 * rule.
 */

/** The variance of an argument position inside a kind. It is `fixed` if the source declares it. */
type VarianceSlot = { variance: Variance; readonly fixed: boolean };

/** A kind whose variances are mutable slots, which inference may still change. */
export type OpenKind =
  | { readonly tag: "star" }
  | {
      readonly tag: "arrow";
      readonly slot: VarianceSlot;
      readonly argument: OpenKind;
      readonly result: OpenKind;
    };

const openStar: OpenKind = { tag: "star" };

export type OpenParameter = {
  readonly name: string;
  readonly kind: OpenKind;
  readonly declared: Variance | undefined;
  variance: Variance;
};

export function toOpenVarianceKind(kind: Kind, fixed = true): OpenKind {
  if (kind.tag === "star") return openStar;
  return {
    tag: "arrow",
    slot: { variance: kind.variance, fixed },
    argument: toOpenVarianceKind(kind.argument, fixed),
    result: toOpenVarianceKind(kind.result, fixed),
  };
}

export function closeKind(kind: OpenKind): Kind {
  if (kind.tag === "star") return star;
  return {
    tag: "arrow",
    variance: kind.slot.variance,
    argument: closeKind(kind.argument),
    result: closeKind(kind.result),
  };
}

/** The declaration whose variances are inferred. */
export type VarianceSubject = {
  readonly self: { readonly package: string; readonly name: string };
  readonly params: readonly OpenParameter[];
  /** One group per constructor, with its existential variables. */
  readonly groups: readonly {
    readonly existentialKinds: ReadonlyMap<string, OpenKind>;
    readonly fields: readonly Type[];
  }[];
  readonly kindOfConstant: (packageName: string, name: string) => Kind;
};

type Violation = { readonly error: DeclarationError; readonly slots: readonly VarianceSlot[] };

/** Sets the variances. Returns an error if no choice obeys all rules. */
export function solveVariances(subject: VarianceSubject): DeclarationError | undefined {
  const violation = inferAndFindViolation(subject);
  if (violation === undefined) return undefined;
  for (const slot of violation.slots) {
    if (slot.fixed || slot.variance !== "invariant") continue;
    for (const choice of ["co", "contra", "phantom"] as const) {
      slot.variance = choice;
      if (solveVariances(subject) === undefined) return undefined;
    }
    slot.variance = "invariant";
  }
  return violation.error;
}

/** Infers the parameters' variances for the current slots, and returns the first violated rule. */
function inferAndFindViolation(subject: VarianceSubject): Violation | undefined {
  for (const param of subject.params) param.variance = param.declared ?? "phantom";
  let walk = walkFields(subject);
  while (widen(subject.params, walk)) walk = walkFields(subject);
  return walk.violations[0] ?? findTooNarrowDeclaration(subject.params, walk);
}

function widen(params: readonly OpenParameter[], { needed }: VarianceWalk): boolean {
  let changed = false;
  for (const param of params) {
    const variance = needed.get(param.name) ?? "phantom";
    if (param.declared !== undefined || varianceAllows(param.variance, variance)) continue;
    param.variance = joinVariance(param.variance, variance);
    changed = true;
  }
  return changed;
}

function findTooNarrowDeclaration(
  params: readonly OpenParameter[],
  { needed, slots }: VarianceWalk,
): Violation | undefined {
  for (const { name, declared } of params) {
    const variance = needed.get(name) ?? "phantom";
    if (declared === undefined || varianceAllows(declared, variance)) continue;
    return {
      error: { reason: "variance", param: name, declared, needed: variance },
      slots: [...(slots.get(name) ?? [])],
    };
  }
  return undefined;
}

type VarianceWalk = {
  readonly subject: VarianceSubject;
  readonly needed: Map<string, Variance>;
  /** For each parameter, the slots on the paths from a field's root to its uses. */
  readonly slots: Map<string, Set<VarianceSlot>>;
  readonly violations: Violation[];
};

/** The position of a subterm within a field's type. */
type Position = {
  readonly variance: Variance;
  readonly path: readonly VarianceSlot[];
  readonly bound: ReadonlyMap<string, OpenKind>;
};

function walkFields(subject: VarianceSubject): VarianceWalk {
  const walk: VarianceWalk = { subject, needed: new Map(), slots: new Map(), violations: [] };
  for (const { existentialKinds, fields } of subject.groups) {
    for (const field of fields)
      walkType(walk, field, { variance: "co", path: [], bound: existentialKinds });
  }
  return walk;
}

function walkType(walk: VarianceWalk, type: Type, position: Position): void {
  if (type.tag === "forall" || type.tag === "exists") {
    const quantifiedVariables = type.vars.map(
      ({ name, kind }) => [name, toOpenVarianceKind(kind)] as const,
    );
    walkType(walk, type.body, {
      ...position,
      bound: new Map([...position.bound, ...quantifiedVariables]),
    });
    return;
  }
  const { head, args } = unapply(type);
  if (head.tag === "variable") recordVariableUse(walk, head.name, position);
  if (isSelf(walk.subject, head)) checkSelfUse(walk, position);
  let kind = getHeadKind(walk.subject, head, position);
  for (const argument of args) {
    if (kind.tag === "star") return;
    checkKind(walk, argument, kind.argument, position);
    walkType(walk, argument, {
      ...position,
      variance: composeVariance(position.variance, kind.slot.variance),
      path: [...position.path, kind.slot],
    });
    kind = kind.result;
  }
}

function recordVariableUse(
  { needed, slots }: VarianceWalk,
  name: string,
  position: Position,
): void {
  if (position.bound.has(name)) return;
  needed.set(name, joinVariance(needed.get(name) ?? "phantom", position.variance));
  const paramSlots = slots.get(name) ?? new Set();
  for (const slot of position.path) paramSlots.add(slot);
  slots.set(name, paramSlots);
}

/** Rejects a type that mentions itself in a negative position, which would allow recursion without a `def`. */
function checkSelfUse({ violations }: VarianceWalk, { variance, path }: Position): void {
  if (variance === "co" || variance === "phantom") return;
  violations.push({ error: { reason: "self", variance }, slots: path });
}

function checkKind(
  walk: VarianceWalk,
  argument: Type,
  expectedKind: OpenKind,
  position: Position,
): void {
  const actualKind = getSubtermKind(walk.subject, argument, position);
  const actual = closeKind(actualKind);
  const expected = closeKind(expectedKind);
  if (kindAllows(expected, actual)) return;
  walk.violations.push({
    error: { reason: "kind", type: argument, actual, expected },
    slots: [...collectSlots(actualKind), ...collectSlots(expectedKind)],
  });
}

function getSubtermKind(subject: VarianceSubject, type: Type, position: Position): OpenKind {
  if (type.tag === "forall" || type.tag === "exists") return openStar;
  const { head, args } = unapply(type);
  let kind = getHeadKind(subject, head, position);
  for (const _ of args) {
    if (kind.tag === "arrow") kind = kind.result;
  }
  return kind;
}

function getHeadKind(subject: VarianceSubject, head: Type, { bound }: Position): OpenKind {
  if (head.tag === "variable") {
    const param = subject.params.find(({ name }) => name === head.name);
    return bound.get(head.name) ?? param?.kind ?? openStar;
  }
  if (head.tag !== "constant") return openStar;
  if (!isSelf(subject, head)) {
    return toOpenVarianceKind(subject.kindOfConstant(head.package, head.name));
  }
  return subject.params.reduceRight<OpenKind>(
    (result, { variance, kind }) => ({
      tag: "arrow",
      slot: { variance, fixed: true },
      argument: kind,
      result,
    }),
    openStar,
  );
}

function isSelf({ self }: VarianceSubject, type: Type): boolean {
  return type.tag === "constant" && type.name === self.name && type.package === self.package;
}

function collectSlots(kind: OpenKind): readonly VarianceSlot[] {
  if (kind.tag === "star") return [];
  return [kind.slot, ...collectSlots(kind.argument), ...collectSlots(kind.result)];
}
