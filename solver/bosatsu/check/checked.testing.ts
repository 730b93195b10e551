import type { CheckedPackage } from "../tree/checked.ts";
import type { Problem } from "../tree/problem.ts";
import { getLineAndColumn } from "../tree/source.ts";
import { predef } from "../tree/type.ts";
import { checkedPredef, describeProblems, inferStatements } from "./types/typed.testing.ts";

type Check = (
  checked: CheckedPackage,
  imports: ReadonlyMap<string, CheckedPackage>,
) => readonly Problem[];

/**
 * Type-checks statements as a package that imports only Predef, the standard library. Line numbers count from the
 * first statement.
 */
export function checkStatements(statements: string): CheckedPackage {
  const result = inferStatements(statements);
  const typeProblems = describeProblems(result);
  if (typeProblems.length > 0) {
    throw new Error(
      [
        statements,
        ...typeProblems.map(({ codeAndPosition, message }) => `${codeAndPosition} ${message}`),
      ].join("\n"),
    );
  }
  const { resolved, kinded, typed } = result;
  return { ...typed, resolved, types: kinded.types };
}

export const predefOnly: ReadonlyMap<string, CheckedPackage> = new Map([[predef, checkedPredef]]);

export { checkedPredef };

/** Returns `Code line:column` for each problem that the given check finds, ignoring the other checks. */
export function runCheck(check: Check, statements: string): readonly string[] {
  const text = `package T\n${statements}`;
  return check(checkStatements(statements), predefOnly).map(({ code, region }) => {
    const { line, column } = getLineAndColumn(text, region.start);
    return `${code} ${line - 1}:${column}`;
  });
}
