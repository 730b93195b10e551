import type { Expr, Guard } from "../tree/core.ts";
import {
  apply,
  bool,
  branch,
  constructorExpr,
  constructorPattern,
  int,
  intLiteral,
  isSameRandomType,
  literal,
  localExpr,
  match,
  predefExpr,
  type RandomSource,
  type RandomType,
  randomType,
  region,
  type ScopedVariable,
  variable,
  wildcard,
} from "./random-core.testing.ts";
import { randomPattern } from "./random-pattern.testing.ts";

// Generates random well-typed expressions for the evaluator's property tests.

/** The variables in scope, and the remaining depth of the expression. */
export type GeneratorContext = {
  readonly variables: readonly ScopedVariable[];
  readonly depth: number;
};

export function randomExpr(
  random: RandomSource,
  resultType: RandomType,
  context: GeneratorContext,
): Expr {
  if (context.depth === 0) return randomLeaf(random, resultType, context);
  const inner = { ...context, depth: context.depth - 1 };
  const generators: readonly ((
    random: RandomSource,
    resultType: RandomType,
    context: GeneratorContext,
  ) => Expr)[] = [
    randomLeaf,
    randomConstruction,
    randomConstruction,
    randomMatch,
    randomMatch,
    randomBlock,
    randomCall,
    randomLoop,
  ];
  return random.pick(generators)(random, resultType, inner);
}

function randomLeaf(random: RandomSource, resultType: RandomType, context: GeneratorContext): Expr {
  const candidates = context.variables.filter((each) => isSameRandomType(each.type, resultType));
  // The newest names are those that a pattern or a loop has just bound.
  return candidates.length > 0 && random.nextInt(4) > 0
    ? random.pick(candidates.slice(random.nextInt(2) === 0 ? -2 : 0)).reference
    : randomPlainValue(random, resultType, context);
}

function randomPlainValue(
  random: RandomSource,
  resultType: RandomType,
  context: GeneratorContext,
): Expr {
  switch (resultType.tag) {
    case "int":
      return intLiteral(random);
    case "bool":
      return constructorExpr(random.pick(["False", "True"]));
    case "comparison":
      return constructorExpr(random.pick(["LT", "EQ", "GT"]));
    case "text":
      return textLiteral(random, ["", "a", "ab", "b👋a", "aabb"]);
    case "list":
      return {
        tag: "list",
        items: Array.from({ length: random.nextInt(5) }, () => ({
          tag: "item",
          value: randomPlainValue(random, resultType.item, context),
        })),
        region,
      };
    case "option":
      return random.nextInt(3) === 0
        ? constructorExpr("None")
        : apply(constructorExpr("Some"), randomPlainValue(random, resultType.item, context));
    case "pair":
      return apply(
        constructorExpr("Tuple2"),
        randomPlainValue(random, resultType.left, context),
        randomPlainValue(random, resultType.right, context),
      );
    case "fn":
      return randomLambda(random, resultType, { ...context, depth: 0 });
  }
}

/** Generates an expression that constructs or combines values of the type. */
export function randomConstruction(
  random: RandomSource,
  resultType: RandomType,
  context: GeneratorContext,
): Expr {
  switch (resultType.tag) {
    case "int":
      return apply(
        predefExpr(random.pick(["add", "sub", "mul", "mod_Int"])),
        randomExpr(random, int, context),
        randomExpr(random, int, context),
      );
    case "bool":
      return random.nextInt(2) === 0
        ? apply(
            predefExpr("eq_Int"),
            randomExpr(random, int, context),
            randomExpr(random, int, context),
          )
        : randomComparison(random, bool, context);
    case "comparison":
      return apply(
        predefExpr("cmp_Int"),
        randomExpr(random, int, context),
        randomExpr(random, int, context),
      );
    case "text":
      return apply(predefExpr("int_to_String"), randomExpr(random, int, context));
    case "list":
      return {
        tag: "list",
        items: Array.from({ length: random.nextInt(4) }, () =>
          random.nextInt(3) === 0
            ? { tag: "splice", value: randomExpr(random, resultType, context) }
            : { tag: "item", value: randomExpr(random, resultType.item, context) },
        ),
        region,
      };
    case "option":
      return apply(constructorExpr("Some"), randomExpr(random, resultType.item, context));
    case "pair":
      return apply(
        constructorExpr("Tuple2"),
        randomExpr(random, resultType.left, context),
        randomExpr(random, resultType.right, context),
      );
    case "fn":
      return randomLambda(random, resultType, context);
  }
}

/** Generates a match on the comparison of two Ints, in the form that an `if` desugars to. */
function randomComparison(
  random: RandomSource,
  resultType: RandomType,
  context: GeneratorContext,
): Expr {
  const scrutinee = apply(
    predefExpr("cmp_Int"),
    randomExpr(random, int, context),
    randomExpr(random, int, context),
  );
  const firstBranch = branch(
    constructorPattern(random.pick(["LT", "EQ", "GT"])),
    undefined,
    randomExpr(random, resultType, context),
  );
  return match(scrutinee, [
    firstBranch,
    branch(wildcard, undefined, randomExpr(random, resultType, context)),
  ]);
}

function randomLambda(
  random: RandomSource,
  resultType: Extract<RandomType, { tag: "fn" }>,
  context: GeneratorContext,
): Expr {
  const params = resultType.params.map((param) => ({ local: random.newLocal(), type: param }));
  const body = randomExpr(random, resultType.result, {
    ...context,
    variables: [...context.variables, ...params.map((each) => variable(each.local, each.type))],
  });
  return {
    tag: "lambda",
    params: params.map(({ local }) => ({ local, type: undefined })),
    body,
    region,
  };
}

function randomCall(random: RandomSource, resultType: RandomType, context: GeneratorContext): Expr {
  const candidates = context.variables.flatMap(({ type: fn, reference }) =>
    fn.tag === "fn" && isSameRandomType(fn.result, resultType) ? { fn, reference } : [],
  );
  if (candidates.length > 0 && random.nextInt(3) > 0) {
    const { fn, reference } = random.pick(candidates);
    return apply(reference, ...fn.params.map((param) => randomExpr(random, param, context)));
  }
  const params = Array.from({ length: 1 + random.nextInt(5) }, () => randomType(random, 1));
  const fn = randomLambda(random, { tag: "fn", params, result: resultType }, context);
  return apply(fn, ...params.map((param) => randomExpr(random, param, context)));
}

function randomBlock(
  random: RandomSource,
  resultType: RandomType,
  context: GeneratorContext,
): Expr {
  const bindings = [];
  let { variables } = context;
  for (let count = 1 + random.nextInt(3); count > 0; count -= 1) {
    const local = random.newLocal();
    const valueType = randomType(random, 1);
    const value = randomExpr(random, valueType, { ...context, variables });
    bindings.push({ local, value, recursive: false, def: false, region });
    variables = [...variables, variable(local, valueType)];
  }
  return {
    tag: "block",
    bindings,
    body: randomExpr(random, resultType, { ...context, variables }),
    region,
  };
}

/** Generates a def that counts down from a small number. Recursive calls may appear anywhere in it. */
function randomLoop(random: RandomSource, resultType: RandomType, context: GeneratorContext): Expr {
  const [loopFunction, count, sum] = [random.newLocal(), random.newLocal(), random.newLocal()];
  const loopVariables = [...context.variables, variable(count, int), variable(sum, resultType)];
  const decremented = apply(predefExpr("sub"), localExpr(count), literal(1n));
  const step = random.newLocal();
  const self: Expr = {
    tag: "lambda",
    params: [{ local: step, type: undefined }],
    body: apply(localExpr(loopFunction), decremented, localExpr(step)),
    region,
  };
  const selfVariable: ScopedVariable = {
    type: { tag: "fn", params: [resultType], result: resultType },
    reference: self,
  };
  const innerContext = {
    variables: [...loopVariables, selfVariable],
    depth: Math.min(context.depth, 2),
  };
  const next = randomExpr(random, resultType, innerContext);
  const recursiveBranch =
    random.nextInt(2) === 0 ? apply(localExpr(loopFunction), decremented, next) : next;
  const isPositive = match(apply(predefExpr("cmp_Int"), localExpr(count), literal(0n)), [
    branch(constructorPattern("GT"), undefined, constructorExpr("True")),
    branch(wildcard, undefined, constructorExpr("False")),
  ]);
  const body = match(localExpr(count), [
    branch(wildcard, { tag: "condition", condition: isPositive }, recursiveBranch),
    branch(
      wildcard,
      undefined,
      randomExpr(random, resultType, { ...innerContext, variables: loopVariables }),
    ),
  ]);
  const params = [count, sum].map((local) => ({ local, type: undefined }));
  const value: Expr = { tag: "lambda", params, body, region };
  return {
    tag: "block",
    bindings: [{ local: loopFunction, value, recursive: true, def: true, region }],
    body: apply(
      localExpr(loopFunction),
      literal(BigInt(random.nextInt(3))),
      randomExpr(random, resultType, context),
    ),
    region,
  };
}

/** Types on which a pattern can match in several ways. */
const searchableTypes: readonly RandomType[] = [
  { tag: "list", item: int },
  { tag: "option", item: { tag: "pair", left: int, right: int } },
  { tag: "pair", left: { tag: "list", item: int }, right: { tag: "pair", left: int, right: int } },
  { tag: "text" },
];

export function randomMatch(
  random: RandomSource,
  resultType: RandomType,
  context: GeneratorContext,
): Expr {
  if (random.nextInt(4) === 0) return randomComparison(random, resultType, context);
  const valueType = random.nextInt(2) === 0 ? randomType(random, 2) : random.pick(searchableTypes);
  const branches = Array.from({ length: 1 + random.nextInt(3) }, () => {
    const { pattern, variables } = randomPattern(random, valueType, 3);
    const innerContext = { ...context, variables: [...context.variables, ...variables] };
    if (random.nextInt(2) === 0)
      return branch(pattern, undefined, randomExpr(random, resultType, innerContext));
    const generatedGuard = randomGuard(random, innerContext);
    const body = {
      ...innerContext,
      variables: [...innerContext.variables, ...generatedGuard.variables],
    };
    return branch(pattern, generatedGuard.guard, randomExpr(random, resultType, body));
  });
  const last = branch(wildcard, undefined, randomExpr(random, resultType, context));
  const scrutinee =
    random.nextInt(3) > 0
      ? randomPlainValue(random, valueType, context)
      : randomExpr(random, valueType, context);
  return match(scrutinee, [...branches, last]);
}

function randomGuard(
  random: RandomSource,
  context: GeneratorContext,
): { guard: Guard; variables: readonly ScopedVariable[] } {
  const shallowContext = { ...context, depth: Math.min(context.depth, 2) };
  if (random.nextInt(3) < 2) {
    const condition =
      random.nextInt(2) === 0
        ? randomExpr(random, bool, shallowContext)
        : randomCondition(random, shallowContext);
    return { guard: { tag: "condition", condition }, variables: [] };
  }
  const valueType = randomType(random, 1);
  const { pattern, variables } = randomPattern(random, valueType, 2);
  const value = randomExpr(random, valueType, shallowContext);
  const guard =
    random.nextInt(2) === 0
      ? randomGuard(random, { ...shallowContext, variables: [...context.variables, ...variables] })
      : undefined;
  return {
    guard: { tag: "matches", value, pattern, guard: guard?.guard, region },
    variables: [...variables, ...(guard?.variables ?? [])],
  };
}

function textLiteral(random: RandomSource, texts: readonly string[]): Expr {
  return { tag: "literal", literal: { tag: "string", value: random.pick(texts) }, region };
}

/** Generates a condition on one of the newest names, so that it holds for only some of a pattern's matches. */
function randomCondition(random: RandomSource, context: GeneratorContext): Expr {
  const candidates = context.variables.filter(
    ({ type }) => type.tag === "int" || type.tag === "text",
  );
  if (candidates.length === 0) return randomExpr(random, bool, context);
  const { type, reference } = random.pick(candidates.slice(-2));
  return type.tag === "int"
    ? apply(predefExpr("eq_Int"), reference, intLiteral(random))
    : apply(predefExpr("eq_String"), reference, randomPlainValue(random, type, context));
}
