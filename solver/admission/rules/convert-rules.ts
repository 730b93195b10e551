import { failure, type Result, success } from "@receipts/formats/result.ts";
import { compile } from "../../bosatsu/compile.ts";
import type { Source } from "../../bosatsu/tree/source.ts";
import type { InputFile } from "../input-file.ts";
import type { FileLayout } from "../layout/layout.ts";
import { readDeclaration } from "./declaration.ts";
import { generateRulesProgram } from "./generate-program.ts";
import { findNameClash } from "./name-clash.ts";
import { resolveRules } from "./resolve-rules.ts";
import { isRowBound, type Rules } from "./rules.ts";

/** `hasDatabase` says that the balances are rows of a table, on which SQL can be evaluated. */
type ConvertOptions = Pick<FileLayout, "scale"> & { readonly hasDatabase?: boolean };

/**
 * Converts a file of JSON rules to Bosatsu source, keeping the original file's path and digest. Other files are
 * returned unchanged. Returns a failure with a message if the rules are invalid.
 */
export async function convertRules(
  source: InputFile,
  { scale, hasDatabase = false }: ConvertOptions = {},
): Promise<Result<InputFile, string>> {
  const { path, text } = source;
  if (!path.toLowerCase().endsWith(".json")) return success(source);
  const declaration = readDeclaration(text, scale);
  if (!declaration.ok) return failure(`${path}:${declaration.error}.`);
  const rules = resolveRules(declaration.value);
  if (!rules.ok) return failure(`${path}:${rules.error}.`);
  const rowProblem = hasDatabase ? undefined : findRowProblem(rules.value);
  if (rowProblem !== undefined) return failure(`${path}:${rowProblem}.`);
  const generated = { path, text: generateRulesProgram(declaration.value, rules.value) };
  // Whether a name really clashes depends on the other rules, so a clash is reported only if the program fails to
  // compile.
  const clash = findNameClash(declaration.value);
  if (clash !== undefined && compile([generated], { lints: "error" }).failed) {
    return failure(`${path}:${clash}.`);
  }
  const bytes = source.bytes ?? new TextEncoder().encode(text);
  return success({ ...generated, bytes, rules: rules.value });
}

/** Returns an error message if the rules contain SQL, which needs a database. */
function findRowProblem({ bounds, conditions, writes }: Rules): string | undefined {
  if (writes.length > 0)
    return " at /writes: the statements need a database; use these rules with yichus admit --database or yichus/postgres";
  const [pointer] = [
    ...bounds.filter(isRowBound).map(({ name }) => `/limits/${name}`),
    ...conditions.map(({ name }) => `/conditions/${name}`),
  ];
  if (pointer === undefined) return undefined;
  return ` at ${pointer}: "sql" is evaluated on a row of a table; use these rules with yichus admit --database or yichus/postgres`;
}

/**
 * Converts each JSON rules file among the sources. `isDeclared` says whether there was one. Returns a failure with a
 * message if any is invalid.
 */
export async function convertRuleSources(
  inputs: readonly Source[],
  options: ConvertOptions = {},
): Promise<
  Result<{ readonly sources: readonly InputFile[]; readonly isDeclared: boolean }, string>
> {
  const converted = await Promise.all(inputs.map((source) => convertRules(source, options)));
  const sources = converted.flatMap((each) => (each.ok ? [each.value] : []));
  const isDeclared = inputs.some(({ path }) => path.toLowerCase().endsWith(".json"));
  return converted.find((each) => !each.ok) ?? success({ sources, isDeclared });
}
