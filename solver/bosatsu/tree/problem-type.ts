import type { MatchOrigin } from "./core.ts";
import type { Region } from "./source.ts";
import type { Kind, Type, Variance } from "./type.ts";

/** Why an expression is expected to have a type. */
export type ExpectationReason =
  | { readonly from: "annotation" }
  | {
      readonly from: "argument";
      /** The name of the called function as written, if the callee is a name. */
      readonly calleeName: string | undefined;
      /** Zero-based. */
      readonly index: number;
      readonly count: number;
      readonly call: Region;
    }
  /** An argument of a call that desugaring generated. `part` is its role in the original syntax. */
  | { readonly from: "form"; readonly part: DesugaredPart }
  /** A branch must have the type that is expected of its match. `matchReason` is the reason for that type. */
  | {
      readonly from: "branch";
      readonly origin: MatchOrigin;
      readonly index: number;
      readonly matchReason: ExpectationReason;
    }
  /** The match has no expected type, so a branch must agree with the earlier branches. */
  | { readonly from: "other-branch"; readonly origin: MatchOrigin; readonly index: number }
  | { readonly from: "condition" }
  | { readonly from: "guard" }
  /** A list item must have the type of the earlier items, and a splice must be a list of that type. */
  | { readonly from: "item" | "splice"; readonly index: number }
  /** A pattern must fit the type of the matched value. */
  | { readonly from: "pattern" }
  /** The matched value must fit a pattern's type annotation. */
  | { readonly from: "pattern-annotation" }
  /** A name must have the same type in every alternative of `|`. */
  | { readonly from: "alternative"; readonly name: string }
  /** A value that is called with `count` arguments must be a function of that arity. */
  | { readonly from: "call"; readonly count: number }
  /** The type passed to a parameter must fit its annotation. */
  | { readonly from: "parameter"; readonly name: string }
  /** A def's type must agree with its recursive calls. */
  | { readonly from: "recursion"; readonly name: string };

/**
 * A part of a desugared construct. `text` and `character` are parts of an interpolation, and `key` and `value` are
 * parts of a dict. `source` is the list that a comprehension iterates over, and `element` is the expression computed
 * for each item.
 */
export type DesugaredPart = "text" | "character" | "key" | "value" | "source" | "element";

/** The parts of two types that do not fit, when these are not the whole types. */
export type MismatchDetail = { readonly actual: Type; readonly expected: Type };

type Mismatch = {
  readonly actual: Type;
  readonly expected: Type;
  readonly reason: ExpectationReason;
  readonly detail: MismatchDetail | undefined;
};

/** Type and kind errors. Their types may contain unsolved metas (unification variables), which stand for unknown parts. */
export type TypeProblem =
  | (Mismatch & { readonly code: "NotUnifiable" })
  | (Mismatch & {
      readonly code: "ContextualTypeError";
      readonly site: "AppArg" | "MatchPattern" | "MatchBranchResult";
    })
  /** An expression must work for every type `variable`, but works only for a particular one. */
  | {
      readonly code: "NotPolymorphicEnough";
      readonly expected: Type;
      readonly variable: string;
      /** The type that the variable would have to be, if there is a single one. */
      readonly knownFacts: Type | undefined;
    }
  | (Mismatch & { readonly code: "SubsumptionCheckFailure"; readonly variable: string })
  /** An existential type, from an `exists` or a constructor, would escape its scope. */
  | {
      readonly code: "HiddenTypeEscapes";
      readonly variable: string;
      readonly actual: Type;
      readonly expected: Type;
    }
  | {
      readonly code: "ArityMismatch";
      /** What has the wrong arity: a `call`, a `lambda`, or a function `value` that is used as another function type. */
      readonly role: "call" | "lambda" | "value";
      /** The name of the called function, if it has one. */
      readonly patternKind: string | undefined;
      readonly expected: number;
      readonly actual: number;
    }
  | {
      readonly code: "ConstructorArityMismatch";
      readonly constructorName: string;
      readonly expected: number;
      readonly actual: number;
    }
  | { readonly code: "ArityTooLarge"; readonly actual: number; readonly max: number }
  /** An infinite type: `innerType` would have to equal `outerType`, which contains it. */
  | { readonly code: "UnexpectedMeta"; readonly innerType: Type; readonly outerType: Type }
  | { readonly code: "UnionPatternBindMismatch"; readonly names: readonly string[] }
  /** An inferred type comes from a package that this package does not import. */
  | { readonly code: "UnknownDefined"; readonly package: string; readonly name: string }
  | KindProblem;

export type KindProblem =
  | {
      readonly code: "KindMismatch";
      readonly type: Type;
      readonly actual: Kind;
      readonly expected: Kind;
    }
  | {
      readonly code: "KindInvalidApply";
      readonly fn: Type;
      readonly argument: Type;
      readonly actual: Kind;
      readonly expected: Kind;
    }
  /** A type is applied to more arguments than it takes. */
  | { readonly code: "KindCannotTyApply"; readonly fn: Type }
  /** A value's type must have all its arguments. */
  | { readonly code: "KindExpectedType"; readonly type: Type; readonly kind: Kind }
  | {
      readonly code: "KindInferenceError";
      readonly typeName: string;
      readonly error: DeclarationError;
    };

export type DeclarationError =
  /** The type refers to itself in a contravariant or invariant position. */
  | { readonly reason: "self"; readonly variance: Variance }
  | {
      readonly reason: "variance";
      readonly param: string;
      readonly declared: Variance;
      readonly needed: Variance;
    }
  | {
      readonly reason: "kind";
      readonly type: Type;
      readonly actual: Kind;
      readonly expected: Kind;
    }
  /** `type` is given more arguments than it takes. */
  | { readonly reason: "argument"; readonly type: Type }
  | {
      readonly reason: "shape";
      /** The type whose shape is wrong. Both shapes are given as kinds without variances, with `*` for unknown parts. */
      readonly type: Type;
      readonly actual: Kind;
      readonly expected: Kind;
    }
  /** A variable that would have to take itself as an argument. */
  | { readonly reason: "loop"; readonly type: Type };
