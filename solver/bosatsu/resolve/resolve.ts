import type { ResolvedPackage, TopLevel, TypeDeclaration } from "../tree/core.ts";
import type { PhaseResult } from "../tree/phase.ts";
import type { PackageSyntax } from "../tree/syntax.ts";
import type { ResolveContext } from "./context.ts";
import { collectDefinitions, reportDuplications } from "./definitions.ts";
import { resolveExports } from "./exports.ts";
import { createResolveContext } from "./expression.ts";
import { addImportsToScope } from "./imports.ts";
import { listConstructors } from "./package-exports.ts";
import type { ResolverScope } from "./scope.ts";
import { report } from "./scope.ts";
import { resolveValueStatement } from "./top-level.ts";
import type { TypeStatement } from "./type-declaration.ts";
import { resolveTypeStatement } from "./type-declaration.ts";

/**
 * Resolves names and desugars a package into the core tree. `imports` maps package names to the imported packages and
 * Predef. An error in a value marks only that value as broken, but an error in a type declaration fails the whole
 * package. All errors are reported.
 */
export function resolve(
  syntax: PackageSyntax,
  imports: ReadonlyMap<string, ResolvedPackage>,
): PhaseResult<ResolvedPackage> {
  const scope = createEmptyScope(syntax);
  const trackedImports = addImportsToScope(scope, syntax, imports);
  const { types, values, declarationsValid } = resolveStatements(
    createResolveContext(scope),
    syntax,
  );
  const exports = resolveExports(scope, syntax, types);
  const [exposes, duplicateExposes] = syntax.exposes;
  if (duplicateExposes !== undefined)
    report(scope, duplicateExposes.region, { code: "DuplicateExposes" });
  const { problems } = scope;
  if (!declarationsValid) return { ok: false, problems };
  const resolvedPackage: ResolvedPackage = {
    path: syntax.path,
    name: syntax.name.text,
    imports: trackedImports.map(({ use, ...rest }) => ({ ...rest, used: use.used })),
    exports,
    exposes: exposes && {
      packages: exposes.packages.map(({ text }) => text),
      region: exposes.region,
    },
    headerRegion: syntax.name.region,
    types,
    values,
  };
  return { ok: true, output: resolvedPackage, problems };
}

function createEmptyScope(syntax: PackageSyntax): ResolverScope {
  return {
    path: syntax.path,
    package: syntax.name.text,
    values: new Map(),
    constructors: new Map(),
    types: new Map(),
    defined: collectDefinitions(syntax),
    locals: new Map(),
    trail: [],
    frames: [],
    variableNames: new Set(),
    usedLocals: new Set(),
    usedGlobals: new Set(),
    globalNames: new Set(),
    problems: [],
    broken: false,
    localCount: 0,
  };
}

type Statements = {
  readonly types: readonly TypeDeclaration[];
  readonly values: readonly TopLevel[];
  /** False after an error in a type declaration or an external. */
  readonly declarationsValid: boolean;
};

function resolveStatements(context: ResolveContext, syntax: PackageSyntax): Statements {
  const { scope } = context;
  const types: TypeDeclaration[] = [];
  const values: TopLevel[] = [];
  scope.broken = false;
  reportDuplications(scope, syntax);
  let declarationsValid = !scope.broken;
  for (const statement of syntax.statements) {
    switch (statement.tag) {
      case "binding":
      case "def":
        values.push(...resolveValueStatement(context, statement));
        break;
      case "external-value":
        scope.broken = false;
        values.push(...resolveValueStatement(context, statement));
        declarationsValid &&= !scope.broken;
        break;
      default: {
        scope.broken = false;
        const { declaration, defaults } = resolveTypeStatement(context, statement);
        declarationsValid &&= !scope.broken;
        values.push(...defaults);
        if (declareType(scope, statement, declaration)) types.push(declaration);
      }
    }
  }
  return { types, values, declarationsValid };
}

/** Puts a type and its constructors into scope. Returns false for a duplicate declaration, because the first one wins. */
function declareType(
  scope: ResolverScope,
  { region }: TypeStatement,
  declaration: TypeDeclaration,
): boolean {
  if (scope.defined.types.get(declaration.name) !== region) return false;
  const { package: owner, name } = declaration;
  scope.types.set(name, { tag: "type", package: owner, name, declaration, import: undefined });
  for (const [constructorName, entry] of listConstructors(declaration)) {
    scope.constructors.set(constructorName, { tag: "constructor", ...entry, import: undefined });
  }
  return true;
}
