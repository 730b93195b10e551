import type { CheckedPackage } from "../../tree/checked.ts";
import type { ResolvedExport, ResolvedPackage } from "../../tree/core.ts";
import type { Problem } from "../../tree/problem.ts";
import type { Type } from "../../tree/type.ts";
import { predef } from "../../tree/type.ts";
import { collectConstants } from "../../tree/type-leaves.ts";
import { qualifyName } from "../declared-types.ts";

/**
 * Checks a package's imports and exports. Reports private types that appear in exports, an incorrect `exposes` clause,
 * and unused imports.
 */
export function checkImportsAndExports(checked: CheckedPackage): readonly Problem[] {
  const { resolved } = checked;
  const exported = resolved.exports.map((item) => ({
    item,
    types: getVisibleTypes(checked, item),
  }));
  const escaped = checkPrivateTypes(resolved, exported);
  // If a value failed to compile, its type and the imports that it uses are unknown.
  if (resolved.values.some((value) => value.tag === "value" && value.broken)) return escaped;
  return [...escaped, ...checkExposes(resolved, exported), ...checkUnusedImports(checked)];
}

type ExportedTypes = { readonly item: ResolvedExport; readonly types: readonly Type[] };

/** Returns the types that an export exposes. An opaque type exposes none. */
function getVisibleTypes(
  { resolved, valueTypes }: CheckedPackage,
  item: ResolvedExport,
): readonly Type[] {
  if (item.tag === "value") {
    const type = valueTypes.get(item.global);
    return type === undefined ? [] : [type];
  }
  const body = resolved.types.find(({ name }) => name === item.name)?.body;
  if (body?.tag === "alias") return [body.type];
  if (body?.tag !== "data" || !item.constructors) return [];
  return body.constructors.flatMap(({ fields }) => fields.map(({ type }) => type));
}

/**
 * Reports exported values and aliases that mention a private type. A field of an exported constructor may have a
 * private type: importers can pass such a value on, but cannot destructure it.
 */
function checkPrivateTypes(
  resolved: ResolvedPackage,
  exported: readonly ExportedTypes[],
): readonly Problem[] {
  const { path, name: ownPackage, exports } = resolved;
  const visible = new Set(exports.flatMap((it) => (it.tag === "type" ? [it.name] : [])));
  const declared = new Set(resolved.types.map(({ name }) => name));
  const dataTypeNames = new Set(
    resolved.types.flatMap(({ name, body }) => (body.tag === "data" ? [name] : [])),
  );
  return exported.flatMap(({ item, types }) => {
    if (item.tag === "type" && dataTypeNames.has(item.name)) return [];
    const local = types
      .flatMap(collectConstants)
      .filter((it) => it.package === ownPackage && declared.has(it.name));
    const hidden = new Set(local.map(({ name }) => name).filter((name) => !visible.has(name)));
    return [...hidden].map((type) => {
      const { region } = item;
      return { code: "PrivateTypeEscape", export: formatExport(item), type, path, region } as const;
    });
  });
}

function formatExport(item: ResolvedExport): string {
  return item.tag === "type" && item.constructors ? `${item.name}()` : item.name;
}

/** Checks that `exposes` lists exactly the packages whose types appear in exports. */
function checkExposes(
  resolved: ResolvedPackage,
  exported: readonly ExportedTypes[],
): readonly Problem[] {
  const { path, name: ownPackage, headerRegion } = resolved;
  const causes = new Map<string, Set<string>>();
  for (const { item, types } of exported) {
    for (const constant of types.flatMap(collectConstants)) {
      if (constant.package === ownPackage || constant.package === predef) continue;
      const exports = causes.get(constant.package) ?? new Set();
      causes.set(constant.package, exports.add(formatExport(item)));
    }
  }
  const declared = sortUnique(resolved.exposes?.packages ?? []);
  const required = sortUnique(causes.keys());
  if (declared.join(",") === required.join(",")) return [];
  const missing = required.filter((name) => !declared.includes(name));
  const region = resolved.exposes?.region ?? headerRegion;
  const missingCauses = missing.map((name) => {
    return { package: name, exports: [...(causes.get(name) ?? [])] };
  });
  return [{ code: "ExposesMismatch", declared, required, causes: missingCauses, path, region }];
}

function sortUnique(names: Iterable<string>): readonly string[] {
  return [...new Set(names)].sort();
}

/** Reports unused imports. An imported type also counts as used where it is only inferred. */
function checkUnusedImports(checked: CheckedPackage): readonly Problem[] {
  const { path, imports } = checked.resolved;
  const unreferencedImports = imports.filter((it) => !it.used && it.package !== predef);
  const inferred = unreferencedImports.some(({ upper: isTypeOrConstructor }) => isTypeOrConstructor)
    ? collectInferredTypes(checked)
    : new Set();
  return unreferencedImports.flatMap(({ package: from, name, region }) => {
    if (inferred.has(qualifyName(from, name))) return [];
    return [{ code: "UnusedImport", package: from, name, path, region } as const];
  });
}

function collectInferredTypes({ valueTypes, exprTypes }: CheckedPackage): ReadonlySet<string> {
  const types = new Set([...valueTypes.values(), ...exprTypes.values()]);
  return new Set(
    [...types].flatMap(collectConstants).map((it) => qualifyName(it.package, it.name)),
  );
}
