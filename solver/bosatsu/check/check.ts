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
import { buildConstructorKind } from "./types/kind.ts";

/**
 * Runs every check on a resolved package: types, exhaustiveness of matches, termination and lints. `imports` maps the
 * name of each previously checked package to that package.
 */
export function check(resolved: ResolvedPackage, imports: Imports): PhaseResult<CheckedPackage> {
  const { product: checkedPackage, problems } = inferTypes(resolved, imports);
  const unused = checkUnused(resolved);
  if (problems.length > 0) {
    return { ok: false, problems: [...problems, ...unused], partial: checkedPackage };
  }
  return {
    ok: true,
    output: checkedPackage,
    problems: [
      ...unused,
      ...checkTotality(checkedPackage, imports),
      ...checkRecursion(checkedPackage, imports),
      ...checkShadows(checkedPackage),
      ...checkTodos(resolved),
      ...checkImportsAndExports(checkedPackage),
      ...checkUnusedTopLevels(checkedPackage),
    ],
  };
}

/** Infers the types of a package that is known to be correct, and skips the other, slower checks. */
export function checkTypes(
  resolved: ResolvedPackage,
  imports: Imports,
): PhaseResult<CheckedPackage> {
  const { product: checkedPackage, problems } = inferTypes(resolved, imports);
  return problems.length > 0
    ? { ok: false, problems }
    : { ok: true, output: checkedPackage, problems };
}

type Imports = ReadonlyMap<string, CheckedPackage>;

type TypingResult = { readonly product: CheckedPackage; readonly problems: readonly Problem[] };

function inferTypes(resolved: ResolvedPackage, imports: Imports): TypingResult {
  const kindResult = inferDeclarationKinds(resolved, (packageName, name) => {
    const params = imports.get(packageName)?.types.get(name)?.params;
    return params && buildConstructorKind(params);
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
