import { formatCount } from "@receipts/formats/text/plural.ts";
import { asFunction, type Type, unapply } from "../tree/type.ts";
import type { ProblemMessage } from "./message.ts";
import { createMessage, type MessageFormatters, type ProblemOf } from "./message.ts";
import { describeMismatch } from "./messages-mismatch.ts";
import { formatNameList } from "./suggest.ts";
import { createTypeFormatter, formatType } from "./type-text.ts";

/** The messages about type errors. */
export const typeMessages = {
  NotUnifiable: describeMismatch,
  ContextualTypeError: describeMismatch,
  UnionPatternBindMismatch: ({ names }) =>
    createMessage(
      `Not every alternative of this pattern binds ${formatNameList(names)}.`,
      "Alternatives of `|` must bind the same names. Use `_` where a value is not needed.",
    ),
  UnknownDefined: (problem) =>
    createMessage(
      `The inferred type uses \`${problem.name}\` from \`${problem.package}\`, which is not imported.`,
      `Add \`from ${problem.package} import ${problem.name}\`.`,
    ),
  NotPolymorphicEnough: describeNotPolymorphic,
  SubsumptionCheckFailure: ({ actual, expected, variable }) => {
    const format = createTypeFormatter([actual, expected]);
    return createMessage(
      `The type \`${format(actual)}\` is not general enough for \`${format(expected)}\`: it must work for every \`${variable}\`.`,
    );
  },
  HiddenTypeEscapes: ({ variable }) =>
    createMessage(
      `The existential type \`${variable}\` would escape its scope.`,
      "The result of the match must not depend on this type. Use the value inside the branch, or wrap it again with `exists`.",
    ),
  UnexpectedMeta: ({ innerType, outerType }) => {
    const format = createTypeFormatter([innerType, outerType]);
    return createMessage(
      `Cannot construct an infinite type: \`${format(innerType)}\` would have to equal \`${format(outerType)}\`.`,
      asFunction(outerType) === undefined
        ? "Only a named type can be recursive. Declare a `struct` or an `enum`, or use the same type throughout."
        : "A function cannot take itself as an argument. A parameter that is used at several types needs an annotation, such as `(f: forall a. a -> a)`.",
    );
  },
  ArityMismatch: describeFunctionArity,
  ConstructorArityMismatch: describeConstructorArity,
  ArityTooLarge: ({ actual, max }) =>
    createMessage(
      `This call has ${formatCount(actual, "argument")}, but a function takes at most ${max}.`,
      "Group some of them in a struct.",
    ),
} satisfies Partial<MessageFormatters>;

function describeNotPolymorphic({
  expected,
  variable,
  knownFacts: forcedType,
}: ProblemOf<"NotPolymorphicEnough">): ProblemMessage {
  const requirement = `This expression must have type \`${formatType(expected)}\`, so it must work for every \`${variable}\``;
  if (forcedType === undefined) {
    return createMessage(`${requirement}, but it depends on a type from an enclosing scope.`);
  }
  const isVariable = forcedType.tag === "skolem";
  const forcedTypeText = isVariable
    ? "the same as another type variable"
    : `\`${formatType(forcedType)}\``;
  if (isProgErrorType(expected, variable)) {
    return createMessage(
      `This program can fail with an error of type ${forcedTypeText}, but it must have type \`${formatType(expected)}\`. All errors must be handled here, because no caller can handle them.`,
      "Handle the error with `program.recover(error -> ...)`. For an `IOError`, `show_error(program, 1)` from `Bosatsu/IO/Std` prints it and returns 1.",
    );
  }
  return createMessage(
    `${requirement}, but it works only when \`${variable}\` is ${forcedTypeText}.`,
    isVariable
      ? undefined
      : `If that is intended, replace \`${variable}\` with \`${formatType(forcedType)}\`.`,
  );
}

/**
 * Returns whether `variable` is the error type of a `Prog` (an effectful program), where `type` is that `Prog` or a
 * function that returns it.
 */
function isProgErrorType(type: Type, variable: string): boolean {
  const inner = type.tag === "forall" ? type.body : asFunction(type)?.result;
  if (inner !== undefined) return isProgErrorType(inner, variable);
  const { head, args } = unapply(type);
  const isProg = head.tag === "constant" && head.package === "Bosatsu/Prog" && head.name === "Prog";
  return isProg && args[0]?.tag === "variable" && args[0].name === variable;
}

function describeFunctionArity({
  role,
  patternKind: calleeName,
  expected,
  actual,
}: ProblemOf<"ArityMismatch">): ProblemMessage {
  switch (role) {
    case "call": {
      const name = calleeName === undefined ? "This function" : `\`${calleeName}\``;
      const hint =
        actual < expected
          ? "Functions are not curried. Use a lambda for partial application."
          : undefined;
      return createMessage(
        `${name} takes ${formatCount(expected, "argument")}, but is called with ${actual}.`,
        hint,
      );
    }
    case "lambda":
      return createMessage(
        `Expected a function with ${formatCount(expected, "parameter")}, but this one has ${actual}.`,
        expected === 1
          ? "A single tuple parameter needs two pairs of parentheses: `((x, y)) -> ...`."
          : undefined,
      );
    case "value":
      return createMessage(
        `Expected a function with ${formatCount(expected, "parameter")}, but this one has ${actual}.`,
        "Wrap it in a lambda that takes the expected parameters.",
      );
  }
}

function describeConstructorArity({
  constructorName,
  expected,
  actual,
}: ProblemOf<"ConstructorArityMismatch">): ProblemMessage {
  return createMessage(
    `\`${constructorName}\` has ${formatCount(expected, "field")}, but got ${actual === 0 ? "none" : actual}.`,
    actual < expected
      ? `Fields with defaults can be omitted only in record syntax: \`${constructorName} { field: value }\`.`
      : undefined,
  );
}
