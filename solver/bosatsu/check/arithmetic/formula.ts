import type { LinearSum, Solution } from "./linear.ts";
import { asConstant, checkFeasibility, linearConstant, minus, plus, times } from "./linear.ts";

// A small prover for linear integer arithmetic, which shows that recursion on an Int terminates.

/** A formula over the integers. */
export type Formula =
  | { readonly tag: "not-negative"; readonly sum: LinearSum }
  | { readonly tag: "and" | "or"; readonly parts: readonly Formula[] }
  | { readonly tag: "not"; readonly part: Formula };

export const always: Formula = { tag: "and", parts: [] };
export const never: Formula = { tag: "or", parts: [] };

export function and(...parts: readonly Formula[]): Formula {
  if (parts.includes(never)) return never;
  const open = parts.filter((part) => part !== always);
  const [only] = open;
  if (only === undefined) return always;
  return open.length === 1 ? only : { tag: "and", parts: open };
}

export function or(...parts: readonly Formula[]): Formula {
  if (parts.includes(always)) return always;
  const open = parts.filter((part) => part !== never);
  const [only] = open;
  if (only === undefined) return never;
  return open.length === 1 ? only : { tag: "or", parts: open };
}

export function not(part: Formula): Formula {
  if (part === always) return never;
  if (part === never) return always;
  return part.tag === "not" ? part.part : { tag: "not", part };
}

export function atLeast(left: LinearSum, right: LinearSum): Formula {
  const sum = minus(left, right);
  const constant = asConstant(sum);
  if (constant !== undefined) return constant >= 0n ? always : never;
  return { tag: "not-negative", sum };
}

export function lessThan(left: LinearSum, right: LinearSum): Formula {
  return atLeast(right, plus(left, linearConstant(1n)));
}

export function equal(left: LinearSum, right: LinearSum): Formula {
  return and(atLeast(left, right), atLeast(right, left));
}

/**
 * `proved` is sound. A `counterexample`, if one was found, satisfies every relevant fact but not the
 * goal.
 */
export type Proof =
  | { readonly tag: "proved" }
  | { readonly tag: "open"; readonly counterexample: Solution | undefined };

/** The prover gives up after this many case splits. */
const caseSplitsMax = 3_000;

/** Returns whether facts are provably contradictory, so that the code under them is unreachable. */
export function areContradictory(facts: readonly Formula[], axioms: Axioms): boolean {
  const all = [...facts, ...facts.flatMap((fact) => findRelevantFacts([], fact, axioms))];
  const open = [...new Set(all)].map((formula) => ({ formula, holds: true }));
  return explore({ open, sums: [], choices: [] }, { situations: caseSplitsMax }) === "closed";
}

/** Statements that are always true, by the variable that each is about. */
export type Axioms = ReadonlyMap<string, Formula>;

/** Proves a goal by refuting its negation together with the facts and axioms, case by case. */
export function prove(facts: readonly Formula[], goal: Formula, axioms: Axioms = new Map()): Proof {
  const assumptions = [not(goal), ...findRelevantFacts(facts, goal, axioms)];
  const open = assumptions.map((formula) => ({ formula, holds: true }));
  const budget = { situations: caseSplitsMax };
  const outcome = explore({ open, sums: [], choices: [] }, budget);
  return outcome === "closed"
    ? { tag: "proved" }
    : { tag: "open", counterexample: outcome.solution };
}

/**
 * Returns the facts that share a variable with the goal, directly or through other facts or axioms, and the axioms of
 * all those variables.
 */
function findRelevantFacts(
  facts: readonly Formula[],
  goal: Formula,
  axioms: Axioms,
): readonly Formula[] {
  const names = new Set<string>();
  const found = new Set<Formula>();
  const open: string[] = [];
  const learn = (variables: Iterable<string>): void => {
    for (const name of variables) {
      if (!names.has(name)) open.push(name);
      names.add(name);
    }
  };
  const byVariable = factsByVariable(facts, axioms);
  learn(collectMentionedVariables(goal, axioms));
  for (let name = open.pop(); name !== undefined; name = open.pop()) {
    const law = axioms.get(name);
    if (law !== undefined) found.add(law);
    for (const { fact, variables } of byVariable.get(name) ?? []) {
      found.add(fact);
      learn(variables);
    }
  }
  return [...found];
}

type Fact = { readonly fact: Formula; readonly variables: ReadonlySet<string> };

function factsByVariable(facts: readonly Formula[], axioms: Axioms): Map<string, readonly Fact[]> {
  const byVariable = new Map<string, Fact[]>();
  for (const fact of facts) {
    const variables = collectMentionedVariables(fact, axioms);
    for (const name of variables) {
      const known = byVariable.get(name) ?? [];
      known.push({ fact, variables });
      byVariable.set(name, known);
    }
  }
  return byVariable;
}

function collectMentionedVariables(formula: Formula, axioms: Axioms): ReadonlySet<string> {
  const mentioned = new Set(collectVariables(formula));
  for (const name of mentioned) {
    const law = axioms.get(name);
    if (law === undefined) continue;
    for (const other of collectVariables(law)) mentioned.add(other);
  }
  return mentioned;
}

function collectVariables(formula: Formula): ReadonlySet<string> {
  const names = new Set<string>();
  const seen = new Set<Formula>();
  const open = [formula];
  for (let it = open.pop(); it !== undefined; it = open.pop()) {
    if (seen.has(it)) continue;
    seen.add(it);
    if (it.tag === "not-negative") for (const name of it.sum.terms.keys()) names.add(name);
    else if (it.tag === "not") open.push(it.part);
    else open.push(...it.parts);
  }
  return names;
}

type Signed = { readonly formula: Formula; readonly holds: boolean };

/**
 * A branch of the search: formulas still to expand, inequalities assumed, and disjunctions still to
 * split.
 */
type SearchBranch = {
  readonly open: readonly Signed[];
  readonly sums: readonly LinearSum[];
  readonly choices: readonly (readonly Signed[])[];
};

type Outcome = "closed" | { readonly solution: Solution | undefined };

function explore(branch: SearchBranch, budget: { situations: number }): Outcome {
  budget.situations -= 1;
  if (budget.situations < 0) return { solution: undefined };
  const read = expandFormulas(branch);
  if (read === "closed") return "closed";
  const feasible = checkFeasibility(read.sums);
  if (feasible.tag === "refuted") return "closed";
  const [choice, ...choices] = read.choices.toSorted((left, right) => left.length - right.length);
  if (choice === undefined) return { solution: feasible.solution };
  for (const part of choice) {
    const outcome = explore({ open: [part], sums: read.sums, choices }, budget);
    if (outcome !== "closed") return outcome;
  }
  return "closed";
}

function expandFormulas(branch: SearchBranch): "closed" | Omit<SearchBranch, "open"> {
  const open = [...branch.open];
  const sums = [...branch.sums];
  const choices = [...branch.choices];
  for (let signed = open.pop(); signed !== undefined; signed = open.pop()) {
    const { formula, holds } = signed;
    if (formula.tag === "not-negative") {
      sums.push(holds ? formula.sum : negateInequality(formula.sum));
      continue;
    }
    const parts = splitFormula(formula, holds);
    if (parts.all) open.push(...parts.signed);
    else if (parts.signed.length === 0) return "closed";
    else choices.push(parts.signed);
  }
  return { sums, choices };
}

/** Splits a formula into parts, of which either all or at least one must hold. */
function splitFormula(
  formula: Exclude<Formula, { readonly tag: "not-negative" }>,
  holds: boolean,
): { readonly all: boolean; readonly signed: readonly Signed[] } {
  if (formula.tag === "not") {
    return { all: true, signed: [{ formula: formula.part, holds: !holds }] };
  }
  const signed = formula.parts.map((part) => ({ formula: part, holds }));
  return { all: (formula.tag === "and") === holds, signed };
}

/** Negates `sum >= 0`: over the integers that is `-sum - 1 >= 0`. */
export function negateInequality(sum: LinearSum): LinearSum {
  return minus(times(sum, -1n), linearConstant(1n));
}
