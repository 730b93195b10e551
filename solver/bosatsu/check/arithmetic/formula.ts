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
  const remaining = parts.filter((part) => part !== always);
  const [only] = remaining;
  if (only === undefined) return always;
  return remaining.length === 1 ? only : { tag: "and", parts: remaining };
}

export function or(...parts: readonly Formula[]): Formula {
  if (parts.includes(always)) return always;
  const remaining = parts.filter((part) => part !== never);
  const [only] = remaining;
  if (only === undefined) return never;
  return remaining.length === 1 ? only : { tag: "or", parts: remaining };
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
 * The result of a proof attempt. If it is `proved`, the goal certainly holds. If it is `open`, the goal was not
 * proved, and the `counterexample`, if one was found, satisfies every relevant fact but not the goal.
 */
export type Proof =
  | { readonly tag: "proved" }
  | { readonly tag: "open"; readonly counterexample: Solution | undefined };

/** The prover gives up after this many case splits. The recursion is then rejected as not proven to terminate. */
const caseSplitsMax = 3_000;

/** Returns whether the facts provably contradict each other, which means that the code that they guard is unreachable. */
export function areContradictory(facts: readonly Formula[], axioms: Axioms): boolean {
  const all = [...facts, ...facts.flatMap((fact) => findRelevantFacts([], fact, axioms))];
  const pending = [...new Set(all)].map((formula) => ({ formula, holds: true }));
  return (
    explore({ open: pending, sums: [], choices: [] }, { remainingSplits: caseSplitsMax }) ===
    "closed"
  );
}

/** Formulas that are always true, keyed by the variable that each one constrains. */
export type Axioms = ReadonlyMap<string, Formula>;

/** Proves a goal by refuting its negation together with the facts and axioms, case by case. */
export function prove(facts: readonly Formula[], goal: Formula, axioms: Axioms = new Map()): Proof {
  const assumptions = [not(goal), ...findRelevantFacts(facts, goal, axioms)];
  const pending = assumptions.map((formula) => ({ formula, holds: true }));
  const budget = { remainingSplits: caseSplitsMax };
  const outcome = explore({ open: pending, sums: [], choices: [] }, budget);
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
  const relevant = new Set<Formula>();
  const pending: string[] = [];
  const addVariables = (variables: Iterable<string>): void => {
    for (const name of variables) {
      if (!names.has(name)) pending.push(name);
      names.add(name);
    }
  };
  const byVariable = groupFactsByVariable(facts, axioms);
  addVariables(collectMentionedVariables(goal, axioms));
  for (let name = pending.pop(); name !== undefined; name = pending.pop()) {
    const axiom = axioms.get(name);
    if (axiom !== undefined) relevant.add(axiom);
    for (const { fact, variables } of byVariable.get(name) ?? []) {
      relevant.add(fact);
      addVariables(variables);
    }
  }
  return [...relevant];
}

type FactWithVariables = { readonly fact: Formula; readonly variables: ReadonlySet<string> };

function groupFactsByVariable(
  facts: readonly Formula[],
  axioms: Axioms,
): Map<string, readonly FactWithVariables[]> {
  const byVariable = new Map<string, FactWithVariables[]>();
  for (const fact of facts) {
    const variables = collectMentionedVariables(fact, axioms);
    for (const name of variables) {
      const entries = byVariable.get(name) ?? [];
      entries.push({ fact, variables });
      byVariable.set(name, entries);
    }
  }
  return byVariable;
}

function collectMentionedVariables(formula: Formula, axioms: Axioms): ReadonlySet<string> {
  const mentioned = new Set(collectVariables(formula));
  for (const name of mentioned) {
    const axiom = axioms.get(name);
    if (axiom === undefined) continue;
    for (const other of collectVariables(axiom)) mentioned.add(other);
  }
  return mentioned;
}

function collectVariables(formula: Formula): ReadonlySet<string> {
  const names = new Set<string>();
  const seen = new Set<Formula>();
  const pending = [formula];
  for (let it = pending.pop(); it !== undefined; it = pending.pop()) {
    if (seen.has(it)) continue;
    seen.add(it);
    if (it.tag === "not-negative") for (const name of it.sum.terms.keys()) names.add(name);
    else if (it.tag === "not") pending.push(it.part);
    else pending.push(...it.parts);
  }
  return names;
}

type SignedFormula = { readonly formula: Formula; readonly holds: boolean };

/**
 * A branch of the search: formulas still to expand, inequalities assumed, and disjunctions still to
 * split.
 */
type SearchBranch = {
  readonly open: readonly SignedFormula[];
  readonly sums: readonly LinearSum[];
  readonly choices: readonly (readonly SignedFormula[])[];
};

/**
 * The branch is `closed` if its formulas contradict each other. Otherwise the outcome has a solution, if one was
 * found.
 */
type SearchOutcome = "closed" | { readonly solution: Solution | undefined };

function explore(branch: SearchBranch, budget: { remainingSplits: number }): SearchOutcome {
  budget.remainingSplits -= 1;
  if (budget.remainingSplits < 0) return { solution: undefined };
  const expanded = expandFormulas(branch);
  if (expanded === "closed") return "closed";
  const feasibility = checkFeasibility(expanded.sums);
  if (feasibility.tag === "refuted") return "closed";
  const [choice, ...choices] = expanded.choices.toSorted(
    (left, right) => left.length - right.length,
  );
  if (choice === undefined) return { solution: feasibility.solution };
  for (const part of choice) {
    const outcome = explore({ open: [part], sums: expanded.sums, choices }, budget);
    if (outcome !== "closed") return outcome;
  }
  return "closed";
}

function expandFormulas(branch: SearchBranch): "closed" | Omit<SearchBranch, "open"> {
  const pending = [...branch.open];
  const sums = [...branch.sums];
  const choices = [...branch.choices];
  for (let signed = pending.pop(); signed !== undefined; signed = pending.pop()) {
    const { formula, holds } = signed;
    if (formula.tag === "not-negative") {
      sums.push(holds ? formula.sum : negateInequality(formula.sum));
      continue;
    }
    const parts = splitFormula(formula, holds);
    if (parts.isConjunction) pending.push(...parts.signedParts);
    else if (parts.signedParts.length === 0) return "closed";
    else choices.push(parts.signedParts);
  }
  return { sums, choices };
}

/** Splits a formula into parts, of which either all or at least one must hold. */
function splitFormula(
  formula: Exclude<Formula, { readonly tag: "not-negative" }>,
  holds: boolean,
): { readonly isConjunction: boolean; readonly signedParts: readonly SignedFormula[] } {
  if (formula.tag === "not") {
    return { isConjunction: true, signedParts: [{ formula: formula.part, holds: !holds }] };
  }
  const signedParts = formula.parts.map((part) => ({ formula: part, holds }));
  return { isConjunction: (formula.tag === "and") === holds, signedParts };
}

/** Negates `sum >= 0`: over the integers that is `-sum - 1 >= 0`. */
export function negateInequality(sum: LinearSum): LinearSum {
  return minus(times(sum, -1n), linearConstant(1n));
}
