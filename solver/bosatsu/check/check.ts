import type { CheckedPackage } from "../tree/checked.ts";
import type { ResolvedPackage } from "../tree/core.ts";
import type { PhaseResult } from "../tree/phase.ts";
import type { Problem, ProblemData } from "../tree/problem.ts";
import type { Region } from "../tree/source.ts";
import { checkImportsAndExports } from "./lints/imports-exports.ts";
import { checkShadows } from "./lints/shadow.ts";
import { checkTodos } from "./lints/todo.ts";
import { checkUnused } from "./lints/unused.ts";
import { checkUnusedTopLevels } from "./lints/unused-top-level.ts";
import { checkRecursion } from "./recursion/recursion.ts";
import { checkTotality } from "./totality/totality.ts";
import { inferValues } from "./types/check-values.ts";
import { inferDeclarationKinds } from "./types/declarations.ts";
import { kindOfParameters } from "./types/kind.ts";

/**
 * Runs every check on a resolved package: types, totality, termination and lints. `imports` holds all
 * packages checked before, by name.
 */
export function check(resolved: ResolvedPackage, imports: Imports): PhaseResult<CheckedPackage> {
  const { product, problems } = inferTypes(resolved, imports);
  const unused = checkUnused(resolved);
  if (problems.length > 0) {
    return { ok: false, problems: [...problems, ...unused], partial: product };
  }
  return {
    ok: true,
    product,
    problems: [
      ...unused,
      ...checkTotality(product, imports),
      ...checkRecursion(product, imports),
      ...checkShadows(product),
      ...checkTodos(resolved),
      ...checkImportsAndExports(product),
      ...checkUnusedTopLevels(product),
    ],
  };
}

/** Infers only the types of a package that is known to be correct, and skips the slower checks. */
export function checkTypes(
  resolved: ResolvedPackage,
  imports: Imports,
): PhaseResult<CheckedPackage> {
  const { product, problems } = inferTypes(resolved, imports);
  return problems.length > 0 ? { ok: false, problems } : { ok: true, product, problems };
}

type Imports = ReadonlyMap<string, CheckedPackage>;

type TypingResult = { readonly product: CheckedPackage; readonly problems: readonly Problem[] };

function inferTypes(resolved: ResolvedPackage, imports: Imports): TypingResult {
  const kindResult = inferDeclarationKinds(resolved, (packageName, name) => {
    const params = imports.get(packageName)?.types.get(name)?.params;
    return params && kindOfParameters(params);
  });
  const values = inferValues(resolved, kindResult.types, imports);
  const { valueTypes, exprTypes, patternTypes, localTypes } = values;
  return {
    product: { resolved, types: kindResult.types, valueTypes, exprTypes, patternTypes, localTypes },
    problems: [...kindResult.problems, ...values.problems].map((located) =>
      toProblem(resolved, located),
    ),
  };
}

type LocatedProblem = { readonly problem: ProblemData; readonly region: Region };

function toProblem({ path }: ResolvedPackage, { problem, region }: LocatedProblem): Problem {
  return { ...problem, path, region };
}
