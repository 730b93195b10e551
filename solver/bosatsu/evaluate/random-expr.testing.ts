import type { Expr, Guard } from "../tree/core.ts";
import {
  apply,
  bool,
  branch,
  constructorExpr,
  constructorPattern,
  host,
  int,
  intLiteral,
  literal,
  match,
  mention,
  type RandomSource,
  randomType,
  region,
  sameType,
  type Type,
  type Variable,
  variable,
  wildcard,
} from "./random-core.testing.ts";
import { randomPattern } from "./random-pattern.testing.ts";

// Generates random well-typed expressions for the evaluator's property tests.

/** The variables in scope, and the remaining depth of the expression. */
export type GeneratorContext = { readonly variables: readonly Variable[]; readonly depth: number };

export function randomExpr(
  random: RandomSource,
  resultType: Type,
  context: GeneratorContext,
): Expr {
  if (context.depth === 0) return randomLeaf(random, resultType, context);
  const inner = { ...context, depth: context.depth - 1 };
  const ways: readonly ((
    random: RandomSource,
    resultType: Type,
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
  return random.pick(ways)(random, resultType, inner);
}

function randomLeaf(random: RandomSource, resultType: Type, context: GeneratorContext): Expr {
  const known = context.variables.filter((each) => sameType(each.type, resultType));
  // The newest names are those that a pattern or a loop has just bound.
  return known.length > 0 && random.below(4) > 0
    ? random.pick(known.slice(random.below(2) === 0 ? -2 : 0)).mention
    : randomPlainValue(random, resultType, context);
}

function randomPlainValue(random: RandomSource, resultType: Type, context: GeneratorContext): Expr {
  switch (resultType.tag) {
    case "int":
      return intLiteral(random);
    case "bool":
      return constructorExpr(random.pick(["False", "True"]));
    case "order":
      return constructorExpr(random.pick(["LT", "EQ", "GT"]));
    case "text":
      return textLiteral(random, ["", "a", "ab", "b👋a", "aabb"]);
    case "list":
      return {
        tag: "list",
        items: Array.from({ length: random.below(5) }, () => ({
          tag: "item",
          value: randomPlainValue(random, resultType.of, context),
        })),
        region,
      };
    case "option":
      return random.below(3) === 0
        ? constructorExpr("None")
        : apply(constructorExpr("Some"), randomPlainValue(random, resultType.of, context));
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
  resultType: Type,
  context: GeneratorContext,
): Expr {
  switch (resultType.tag) {
    case "int":
      return apply(
        host(random.pick(["add", "sub", "mul", "mod_Int"])),
        randomExpr(random, int, context),
        randomExpr(random, int, context),
      );
    case "bool":
      return random.below(2) === 0
        ? apply(host("eq_Int"), randomExpr(random, int, context), randomExpr(random, int, context))
        : randomComparison(random, bool, context);
    case "order":
      return apply(
        host("cmp_Int"),
        randomExpr(random, int, context),
        randomExpr(random, int, context),
      );
    case "text":
      return apply(host("int_to_String"), randomExpr(random, int, context));
    case "list":
      return {
        tag: "list",
        items: Array.from({ length: random.below(4) }, () =>
          random.below(3) === 0
            ? { tag: "splice", value: randomExpr(random, resultType, context) }
            : { tag: "item", value: randomExpr(random, resultType.of, context) },
        ),
        region,
      };
    case "option":
      return apply(constructorExpr("Some"), randomExpr(random, resultType.of, context));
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
function randomComparison(random: RandomSource, resultType: Type, context: GeneratorContext): Expr {
  const scrutinee = apply(
    host("cmp_Int"),
    randomExpr(random, int, context),
    randomExpr(random, int, context),
  );
  const randomCondition = branch(
    constructorPattern(random.pick(["LT", "EQ", "GT"])),
    undefined,
    randomExpr(random, resultType, context),
  );
  return match(scrutinee, [
    randomCondition,
    branch(wildcard, undefined, randomExpr(random, resultType, context)),
  ]);
}

function randomLambda(
  random: RandomSource,
  resultType: Extract<Type, { tag: "fn" }>,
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

function randomCall(random: RandomSource, resultType: Type, context: GeneratorContext): Expr {
  const known = context.variables.flatMap(({ type: fn, mention }) =>
    fn.tag === "fn" && sameType(fn.result, resultType) ? { fn, mention } : [],
  );
  if (known.length > 0 && random.below(3) > 0) {
    const { fn, mention } = random.pick(known);
    return apply(mention, ...fn.params.map((param) => randomExpr(random, param, context)));
  }
  const params = Array.from({ length: 1 + random.below(5) }, () => randomType(random, 1));
  const fn = randomLambda(random, { tag: "fn", params, result: resultType }, context);
  return apply(fn, ...params.map((param) => randomExpr(random, param, context)));
}

function randomBlock(random: RandomSource, resultType: Type, context: GeneratorContext): Expr {
  const bindings = [];
  let { variables } = context;
  for (let count = 1 + random.below(3); count > 0; count -= 1) {
    const local = random.newLocal();
    const of = randomType(random, 1);
    const value = randomExpr(random, of, { ...context, variables });
    bindings.push({ local, value, recursive: false, def: false, region });
    variables = [...variables, variable(local, of)];
  }
  return {
    tag: "block",
    bindings,
    body: randomExpr(random, resultType, { ...context, variables }),
    region,
  };
}

/** A def that counts down from a small number; calls of itself may stand anywhere in it. */
function randomLoop(random: RandomSource, resultType: Type, context: GeneratorContext): Expr {
  const [go, count, sum] = [random.newLocal(), random.newLocal(), random.newLocal()];
  const around = [...context.variables, variable(count, int), variable(sum, resultType)];
  const less = apply(host("sub"), mention(count), literal(1n));
  const step = random.newLocal();
  const self: Expr = {
    tag: "lambda",
    params: [{ local: step, type: undefined }],
    body: apply(mention(go), less, mention(step)),
    region,
  };
  const again: Variable = {
    type: { tag: "fn", params: [resultType], result: resultType },
    mention: self,
  };
  const inside = { variables: [...around, again], depth: Math.min(context.depth, 2) };
  const next = randomExpr(random, resultType, inside);
  const onward = random.below(2) === 0 ? apply(mention(go), less, next) : next;
  const isAbove = match(apply(host("cmp_Int"), mention(count), literal(0n)), [
    branch(constructorPattern("GT"), undefined, constructorExpr("True")),
    branch(wildcard, undefined, constructorExpr("False")),
  ]);
  const body = match(mention(count), [
    branch(wildcard, { tag: "condition", condition: isAbove }, onward),
    branch(wildcard, undefined, randomExpr(random, resultType, { ...inside, variables: around })),
  ]);
  const params = [count, sum].map((local) => ({ local, type: undefined }));
  const value: Expr = { tag: "lambda", params, body, region };
  return {
    tag: "block",
    bindings: [{ local: go, value, recursive: true, def: true, region }],
    body: apply(
      mention(go),
      literal(BigInt(random.below(3))),
      randomExpr(random, resultType, context),
    ),
    region,
  };
}

/** Types on which a pattern can match in several ways. */
const searchable: readonly Type[] = [
  { tag: "list", of: int },
  { tag: "option", of: { tag: "pair", left: int, right: int } },
  { tag: "pair", left: { tag: "list", of: int }, right: { tag: "pair", left: int, right: int } },
  { tag: "text" },
];

export function randomMatch(
  random: RandomSource,
  resultType: Type,
  context: GeneratorContext,
): Expr {
  if (random.below(4) === 0) return randomComparison(random, resultType, context);
  const of = random.below(2) === 0 ? randomType(random, 2) : random.pick(searchable);
  const branches = Array.from({ length: 1 + random.below(3) }, () => {
    const { pattern, variables } = randomPattern(random, of, 3);
    const inside = { ...context, variables: [...context.variables, ...variables] };
    if (random.below(2) === 0)
      return branch(pattern, undefined, randomExpr(random, resultType, inside));
    const randomCondition = randomGuard(random, inside);
    const body = { ...inside, variables: [...inside.variables, ...randomCondition.variables] };
    return branch(pattern, randomCondition.guard, randomExpr(random, resultType, body));
  });
  const last = branch(wildcard, undefined, randomExpr(random, resultType, context));
  const scrutinee =
    random.below(3) > 0 ? randomPlainValue(random, of, context) : randomExpr(random, of, context);
  return match(scrutinee, [...branches, last]);
}

function randomGuard(
  random: RandomSource,
  context: GeneratorContext,
): { guard: Guard; variables: readonly Variable[] } {
  const less = { ...context, depth: Math.min(context.depth, 2) };
  if (random.below(3) < 2) {
    const condition =
      random.below(2) === 0 ? randomExpr(random, bool, less) : randomCondition(random, less);
    return { guard: { tag: "condition", condition }, variables: [] };
  }
  const of = randomType(random, 1);
  const { pattern, variables } = randomPattern(random, of, 2);
  const value = randomExpr(random, of, less);
  const guard =
    random.below(2) === 0
      ? randomGuard(random, { ...less, variables: [...context.variables, ...variables] })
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
  const known = context.variables.filter(({ type }) => type.tag === "int" || type.tag === "text");
  if (known.length === 0) return randomExpr(random, bool, context);
  const { type, mention } = random.pick(known.slice(-2));
  return type.tag === "int"
    ? apply(host("eq_Int"), mention, intLiteral(random))
    : apply(host("eq_String"), mention, randomPlainValue(random, type, context));
}
