import type { CheckedPackage } from "../../tree/checked.ts";
import type { ConstructorRef, Expr, LocalId, Parameter } from "../../tree/core.ts";
import { stripTypeAnnotations } from "../../tree/expr-children.ts";
import type { ProblemData } from "../../tree/problem.ts";
import type { RecurForm } from "../../tree/problem-check.ts";
import type { Region } from "../../tree/source.ts";
import type { Type } from "../../tree/type.ts";
import type { LoweringFrame, LoweringState } from "../arithmetic/lowering.ts";
import type { DeclaredTypes } from "../declared-types.ts";
import type { Stages } from "./continuation.ts";
import type { PathStep } from "./int-recursion.ts";
import type { RelativeSize, SizeContext } from "./structural.ts";
import type { TrustedFunctions } from "./trusted.ts";

// The state that the termination check carries through a def's body.

export type RecursionContext = {
  readonly checked: CheckedPackage;
  readonly declared: DeclaredTypes;
  readonly lowering: LoweringState;
  readonly frame: LoweringFrame;
  readonly trusted: TrustedFunctions;
  readonly report: (region: Region, data: ProblemData) => void;
};

/** How a def's body refers to the def itself. */
export type SelfName =
  | { readonly tag: "local"; readonly id: LocalId }
  | { readonly tag: "global"; readonly package: string; readonly name: string };

/** A parameter that a `recur` or `loop` destructures, with the sizes of other names relative to it. */
export type RecursionTarget = {
  readonly name: string;
  /** The index of its parameter group, as in `f(a)(b)`. `position` is its index within that group. */
  readonly group: number;
  readonly position: number;
  /** The target as written in the header. */
  readonly expr: Expr;
  readonly type: Type | undefined;
  readonly isInt: boolean;
  readonly sizes: Map<LocalId, RelativeSize>;
  readonly stages: Stages;
};

export type Recursion = {
  readonly form: RecurForm;
  readonly region: Region;
  /** Whether the header is a tuple. A tuple with a single name counts too. */
  readonly tuple: boolean;
  readonly targets: readonly RecursionTarget[];
};

/**
 * A def's reference to itself, with its error, if any, under each of the two termination orders: by size
 * (`structural.ts`) and by stage (`continuation.ts`).
 */
export type SelfReference = {
  readonly region: Region;
  readonly tail: boolean;
  readonly bySize: RecursionError | undefined;
  readonly byStage: RecursionError | undefined;
};

export type RecursionError = { readonly region: Region; readonly data: ProblemData };

/** The state of a def (a function definition) while its body is being checked. */
export type Definition = {
  /** The function's name as it is written in the source. */
  readonly sourceName: string;
  readonly self: SelfName;
  /** One list for each group of parameters. */
  readonly groups: readonly (readonly Parameter[])[];
  recursion: Recursion | undefined;
  readonly references: SelfReference[];
  /** Set once an error makes checking its calls meaningless. */
  failed: boolean;
};

/** The context of an expression. */
export type RecursionScope = {
  /** The defs around it, innermost last. */
  readonly definitions: readonly Definition[];
  /** Whether the expression is in tail position in the innermost def. */
  readonly tail: boolean;
  /**
   * The constructor that each recursion target matched, where known. It is `undefined` outside the branches of the
   * innermost def's `recur` or `loop`.
   */
  readonly targetConstructors: readonly (ConstructorRef | undefined)[] | undefined;
  readonly path: Path | undefined;
};

/** The branches that enclose the expression, innermost first. */
type Path = { readonly step: PathStep; readonly outer: Path | undefined };

export const outerScope: RecursionScope = {
  definitions: [],
  tail: false,
  targetConstructors: undefined,
  path: undefined,
};

export function getInnermostDefinition({ definitions }: RecursionScope): Definition | undefined {
  return definitions.at(-1);
}

/** Returns the enclosing def that an expression names, if any. */
export function findMentionedDefinition(
  { definitions }: RecursionScope,
  expr: Expr,
): Definition | undefined {
  const value = stripTypeAnnotations(expr);
  if (value.tag !== "local" && value.tag !== "global") return undefined;
  return definitions.find(({ self }) => {
    if (value.tag === "local") return self.tag === "local" && self.id === value.id;
    return self.tag === "global" && self.package === value.package && self.name === value.name;
  });
}

/** Creates the context in which `getRelativeSize` compares expressions with the target at `targetIndex`. */
export function createSizeContext(
  { checked, declared, trusted }: RecursionContext,
  scope: RecursionScope,
  target: RecursionTarget,
  targetIndex: number,
): SizeContext {
  const { sizes, type } = target;
  const targetConstructor = scope.targetConstructors?.[targetIndex];
  const { isForce } = trusted;
  return { checked, declared, isForce, sizes, targetType: type, targetConstructor };
}

export function listPathSteps(scope: RecursionScope): readonly PathStep[] {
  const steps: PathStep[] = [];
  for (let path = scope.path; path !== undefined; path = path.outer) steps.push(path.step);
  return steps;
}
