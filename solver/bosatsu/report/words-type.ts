import { asFunction, type Type, unapply } from "../tree/type.ts";
import { counted, listed } from "./suggest.ts";
import { typeSpeller, typeText } from "./type-text.ts";
import type { Words } from "./words.ts";
import { type Messages, type ProblemOf, say } from "./words.ts";
import { mismatchWords } from "./words-mismatch.ts";

/** The messages about type errors. */
export const typeWords = {
  NotUnifiable: mismatchWords,
  ContextualTypeError: mismatchWords,
  UnionPatternBindMismatch: ({ names }) =>
    say(
      `Not every alternative of this pattern binds ${listed(names)}.`,
      "Alternatives of `|` must bind the same names. Use `_` where a value is not needed.",
    ),
  UnknownDefined: (problem) =>
    say(
      `A type variable stands for \`${problem.name}\` here, a type of \`${problem.package}\`, which is not imported.`,
      `Add \`from ${problem.package} import ${problem.name}\`.`,
    ),
  NotPolymorphicEnough: notPolymorphicWords,
  SubsumptionCheckFailure: ({ actual, expected, variable }) => {
    const spell = typeSpeller([actual, expected]);
    return say(
      `This is \`${spell(actual)}\`, which is not general enough for \`${spell(expected)}\`: it would have to work for every \`${variable}\`.`,
    );
  },
  HiddenTypeEscapes: ({ variable }) =>
    say(
      `The type \`${variable}\` is hidden in a value that was opened here, and it would be seen outside.`,
      "What leaves the match must not depend on the hidden type; use the value inside of the branch, or hide it again with `exists`.",
    ),
  UnexpectedMeta: ({ part, whole }) => {
    const spell = typeSpeller([part, whole]);
    return say(
      `The type \`${spell(part)}\` of one part of this would have to contain itself: it would be \`${spell(whole)}\`.`,
      asFunction(whole) === undefined
        ? "Only a type with a name can contain itself: declare a `struct` or an `enum`, or put the same kind of thing everywhere."
        : "A function cannot take itself as an argument. A parameter that is used at several types needs an annotation, such as `(f: forall a. a -> a)`.",
    );
  },
  ArityMismatch: functionArityWords,
  ConstructorArityMismatch: constructorArityWords,
  ArityTooLarge: ({ actual, max }) =>
    say(
      `This passes ${counted(actual, "argument")}, and a function takes at most ${max}.`,
      "Put some of them into a struct.",
    ),
} satisfies Partial<Messages>;

function notPolymorphicWords({
  expected,
  variable,
  known,
}: ProblemOf<"NotPolymorphicEnough">): Words {
  const needed = `This has to be \`${typeText(expected)}\`, so it must work for every \`${variable}\``;
  if (known === undefined) {
    return say(`${needed}, but it depends on one that was chosen outside.`);
  }
  const isVariable = known.tag === "skolem";
  const found = isVariable ? "the same as another type variable" : `\`${typeText(known)}\``;
  if (isErrorOfProg(expected, variable)) {
    return say(
      `This may end with an error of type ${found}, but it has to be \`${typeText(expected)}\`: all errors have to be handled here, since no caller can handle them.`,
      "Say what to do then: `program.recover(error -> ...)`. For an `IOError`, `show_error(program, 1)` of `Bosatsu/IO/Std` prints it and goes on with 1.",
    );
  }
  return say(
    `${needed}, but it works only when \`${variable}\` is ${found}.`,
    isVariable ? undefined : `If that is meant, write \`${typeText(known)}\` for \`${variable}\`.`,
  );
}

/**
 * Tells whether this is a `Prog`, or gives one when it is called, whose errors have the variable as
 * their type.
 */
function isErrorOfProg(type: Type, variable: string): boolean {
  const inner = type.tag === "forall" ? type.body : asFunction(type)?.result;
  if (inner !== undefined) return isErrorOfProg(inner, variable);
  const { head, args } = unapply(type);
  const isProg = head.tag === "constant" && head.package === "Bosatsu/Prog" && head.name === "Prog";
  return isProg && args[0]?.tag === "variable" && args[0].name === variable;
}

function functionArityWords({ role, of, expected, actual }: ProblemOf<"ArityMismatch">): Words {
  switch (role) {
    case "call": {
      const name = of === undefined ? "This function" : `\`${of}\``;
      const hint =
        actual < expected
          ? "A call gives all arguments at once. To give the rest later, write a lambda."
          : undefined;
      return say(
        `${name} takes ${counted(expected, "argument")}, but is called with ${actual}.`,
        hint,
      );
    }
    case "lambda":
      return say(
        `A function of ${counted(expected, "parameter")} is needed here, but this one has ${actual}.`,
        expected === 1
          ? "One parameter that is a tuple is written with two pairs of parentheses: `((x, y)) -> ...`."
          : undefined,
      );
    case "value":
      return say(
        `A function of ${counted(expected, "parameter")} is needed here, but this one has ${actual}.`,
        "A lambda in its place can give what is missing, or leave out what is too much.",
      );
  }
}

function constructorArityWords({
  constructorName,
  expected,
  actual,
}: ProblemOf<"ConstructorArityMismatch">): Words {
  return say(
    `\`${constructorName}\` has ${counted(expected, "field")}, but is given ${actual === 0 ? "none" : actual}.`,
    actual < expected
      ? `Fields with defaults may be left out in the form \`${constructorName} { field: value }\` only.`
      : undefined,
  );
}
