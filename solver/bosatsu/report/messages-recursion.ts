import { formatCount } from "@receipts/formats/text/plural.ts";
import type { TargetComparison } from "../tree/problem-check.ts";
import type { ProblemMessage } from "./message.ts";
import {
  createMessage,
  formatLineNumber,
  type MessageFormatters,
  type ProblemOf,
} from "./message.ts";
import { formatNameList } from "./suggest.ts";

/** The messages about recursion that may not terminate. */
export const recursionMessages = {
  InvalidRecursion: describeInvalidRecursion,
  NotEnoughRecurArgs: ({ def, actual, target, needed }) =>
    createMessage(
      `This call to \`${def}\` has ${formatCount(actual, "argument list")}, but the decreasing parameter \`${target}\` is in list ${needed}.`,
      `Pass all arguments to \`${def}\`.`,
    ),
  IllegalShadow: ({ def }) =>
    createMessage(
      `\`${def}\` cannot be shadowed inside its own definition.`,
      "Rename this binding.",
    ),
  RecursionNotLexicographic: describeNotLexicographic,
  IntRecursionObligationFailed: describeIntObligation,
  LoopRequiresTailRecursion: ({ def, call }, text) =>
    createMessage(
      `A \`loop\` requires tail recursion, but the call to \`${def}\` on ${formatLineNumber(text, call)} is not a tail call.`,
      "Pass the result in an accumulator parameter, or use `recur`.",
    ),
  NoRecursiveCall: ({ form }) =>
    createMessage(`This \`${form}\` contains no recursive call.`, "Use `match`."),
  TailRecursiveRecur: ({ def }) =>
    createMessage(
      `Every recursive call to \`${def}\` is a tail call.`,
      "Use `loop` instead of `recur`.",
    ),
  UnexpectedRecur: describeUnexpectedRecur,
  RecurNotOnArg: ({ form, target, def, params }) =>
    createMessage(
      `\`${form}\` must match on a parameter, but \`${target}\` is not a parameter of \`${def}\`.`,
      getParamsHint(params),
    ),
  RecurTargetInvalid: ({ form, def, params }) =>
    createMessage(
      `\`${form}\` must match on a parameter of \`${def}\` or a tuple of its parameters, not on an expression.`,
      getParamsHint(params),
    ),
  RecurTargetDuplicate: ({ target, form }) =>
    createMessage(
      `\`${target}\` appears twice in the target of this \`${form}\`.`,
      "Remove the duplicate.",
    ),
} satisfies Partial<MessageFormatters>;

function describeInvalidRecursion({ def, reason }: ProblemOf<"InvalidRecursion">): ProblemMessage {
  switch (reason) {
    case "no-recur":
      return createMessage(
        `\`${def}\` calls itself without \`recur\` or \`loop\`, so it may not terminate.`,
        `Match on a parameter with \`recur\` or \`loop\`, and call \`${def}\` in a branch with a part of that parameter. For an integer \`n\`, pass \`n.sub(1)\` under the guard \`cmp_Int(n, 0) matches GT\`.`,
      );
    case "outside-recur":
      return createMessage(
        `\`${def}\` calls itself outside the branches of its \`recur\` or \`loop\`, where no argument has decreased.`,
        "Move the call into a branch.",
      );
    case "as-value":
      return createMessage(
        `\`${def}\` is used as a value in its own body, so termination cannot be checked.`,
        `Call \`${def}\` directly on each smaller part instead of passing it to another function.`,
      );
    case "nested-def":
      return createMessage(
        `\`${def}\` is used inside a nested \`def\`, where termination cannot be checked.`,
        "Make the inner `def` a lambda, or pass it the value as an argument.",
      );
  }
}

function getParamsHint(params: readonly string[]): string {
  return params.length === 0
    ? "Give the parameter a name."
    : `Match on ${formatNameList(params, "or")}.`;
}

function describeUnexpectedRecur({ form, reason }: ProblemOf<"UnexpectedRecur">): ProblemMessage {
  switch (reason) {
    case "outside-def":
      return createMessage(`\`${form}\` is only allowed inside a \`def\`.`, "Use `match`.");
    case "inside-recur":
      return createMessage(
        `This \`${form}\` is nested in another \`recur\` or \`loop\`. A \`def\` can have only one.`,
        "Use `match` here, or match on a tuple of both parameters in the outer one.",
      );
    case "second":
      return createMessage(
        `This \`${form}\` is the second in its \`def\`. A \`def\` can have only one \`recur\` or \`loop\`, because each could increase what the other decreases.`,
        "Match on a tuple of the parameters in one of them, or move the other to its own `def`.",
      );
  }
}

// Arguments that do not decrease

function describeNotLexicographic({
  def,
  targets,
}: ProblemOf<"RecursionNotLexicographic">): ProblemMessage {
  const decidingComparison = targets.at(-1);
  const unchangedTargets = targets.slice(0, -1).map(({ target }) => target);
  const unchanged =
    unchangedTargets.length === 0 ? "" : `${formatNameList(unchangedTargets)} unchanged and `;
  const hint =
    decidingComparison === undefined
      ? undefined
      : `Pass a variable that a \`case\` binds to a part of \`${decidingComparison.target}\`. A newly constructed value or a function result is not known to be smaller.`;
  return createMessage(
    `\`${def}\` calls itself with ${unchanged}${describeComparison(decidingComparison)}.`,
    hint,
  );
}

function describeComparison(decidingComparison: TargetComparison | undefined): string {
  if (decidingComparison === undefined) return "an argument that is not known to be smaller";
  const { target, argument } = decidingComparison;
  return argument === "equal"
    ? `the same \`${target}\`, so no argument decreases`
    : `an argument for \`${target}\` that is not known to be smaller`;
}

function describeIntObligation(problem: ProblemOf<"IntRecursionObligationFailed">): ProblemMessage {
  const { def, target, reason } = problem;
  const requirement = `the argument must be at least 0 and less than \`${target}\``;
  if (reason === "not-expressible") {
    const hint = `Bind it to a name such as \`next\`, and guard the call with \`cmp_Int(next, 0) matches GT\` and \`cmp_Int(next, ${target}) matches LT\`.`;
    if (problem.nonlinearOperation !== undefined) {
      return createMessage(
        `\`${def}\` calls itself with a value for \`${target}\` that comes from \`${problem.nonlinearOperation}\`, which the termination checker can analyze only with a literal argument such as \`2\`. It cannot prove that the recursion ends: ${requirement}.`,
        hint,
      );
    }
    return createMessage(
      `\`${def}\` calls itself with a value for \`${target}\` that the termination checker cannot analyze. It supports variables, literals, \`add\`, \`sub\`, \`mul\`, \`div\` and \`mod_Int\`, and ${requirement}.`,
      hint,
    );
  }
  const argument = problem.argument === "" ? "the same value" : `\`${problem.argument}\``;
  const message = `\`${def}\` calls itself with ${argument} for \`${target}\`, but ${requirement}${formatCounterexample(problem)}.`;
  const factsText = problem.argument === "" ? "" : formatKnownFacts(problem.knownFacts);
  return createMessage(`${message}${factsText}`, getIntHint(problem));
}

function formatCounterexample({
  violatedCondition,
  counterexample,
}: ProblemOf<"IntRecursionObligationFailed">): string {
  const failureText = violatedCondition === "negative" ? "negative" : "not smaller";
  const values = counterexample.map(({ name, value }) => `\`${name}\` = ${value}`);
  if (violatedCondition === undefined || values.length === 0) return "";
  return `. With ${values.join(", ")}, it is ${failureText}`;
}

function formatKnownFacts(facts: readonly string[]): string {
  return facts.length === 0
    ? " No conditions constrain it here."
    : ` Known conditions: ${formatNameList(facts)}.`;
}

/** Suggests the guard or the argument that would make an Int decrease. */
function getIntHint({
  target,
  argument,
  violatedCondition,
}: ProblemOf<"IntRecursionObligationFailed">): string {
  const [, name, step] = /^(\w+) - (\d+)$/.exec(argument) ?? [];
  if (violatedCondition === "negative" && name === target && step !== undefined) {
    const limit = BigInt(step) - 1n;
    return `Guard the branch with \`cmp_Int(${target}, ${limit}) matches GT\`; a \`case 0\` before it does not rule out negative numbers.`;
  }
  if (violatedCondition === "negative")
    return "Check that the argument is at least 0 before the call.";
  return `Pass a smaller value, such as \`${target}.sub(1)\` where \`${target}\` is known to be positive.`;
}
