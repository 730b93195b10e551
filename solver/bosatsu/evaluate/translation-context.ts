import type { GlobalRef } from "../tree/core.ts";
import type { External } from "../tree/value.ts";
import type { Code } from "./code.ts";
import type { ConstructorTable } from "./constructors.ts";
import type { InlinableFunction } from "./inline.ts";
import type { FunctionScope } from "./scope.ts";
import type { SelfCall } from "./self-call.ts";
import type { StepMeter } from "./step-meter.ts";
import type { ValueHooks } from "./value-hooks.ts";

/** The definition behind a top-level name. */
export type GlobalDefinition =
  | {
      readonly tag: "value";
      readonly code: Code;
      readonly getInlineCandidate: () => InlineCandidate | undefined;
    }
  | { readonly tag: "external"; readonly external: CallableExternal };

/** An inlinable function, with the context of the package that defines it. */
export type InlineCandidate = InlinableFunction & { readonly programContext: ProgramContext };

/**
 * An external (a value implemented in JavaScript) that can be called directly. Externals written as generators
 * (`resumable`) have already been wrapped as plain functions.
 */
export type CallableExternal = Exclude<External, { readonly tag: "resumable" }>;

/** What translation needs to know about the program around an expression. */
export type ProgramContext = {
  /** The path of the package's source file. */
  readonly path: string;
  readonly getGlobal: (ref: GlobalRef) => GlobalDefinition;
  readonly constructors: ConstructorTable;
  /** Present when the steps of the program are counted. */
  readonly meter: StepMeter | undefined;
  readonly hooks: ValueHooks | undefined;
};

/** The context of an expression. `selfCall` describes what a self tail call would look like at this position. */
export type TranslationContext = {
  readonly scope: FunctionScope;
  readonly programContext: ProgramContext;
  /** `undefined` if the expression is not in tail position, or not inside a def. */
  readonly selfCall: SelfCall | undefined;
  /** The remaining inlining budget of this top-level value, in expressions. */
  readonly budget: { remaining: number };
};

export function toNonTailContext(context: TranslationContext): TranslationContext {
  return { ...context, selfCall: undefined };
}
