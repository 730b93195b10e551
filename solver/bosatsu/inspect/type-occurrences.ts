import { walkSyntax } from "../tree/syntax-parts.ts";
import { predef } from "../tree/type.ts";
import type { InspectedFile } from "./definitions.ts";
import { findNameRegion, getDeclarationLocation } from "./definitions.ts";
import type { Occurrence } from "./occurrence.ts";

/** Yields the occurrences of type names in declarations, imports, exports and type expressions. */
export function* findTypeOccurrences(inspected: InspectedFile): Iterable<Occurrence> {
  const { syntax, checked } = inspected.file;
  const { resolved } = checked;
  for (const { name, region } of resolved.types) {
    yield createTypeOccurrence(
      inspected,
      { package: resolved.name, name },
      findNameRegion(inspected.text, region, name),
    );
  }
  for (const { package: owner, name, upper, region } of resolved.imports) {
    if (upper)
      yield createTypeOccurrence(
        inspected,
        { package: owner, name },
        findNameRegion(inspected.text, region, name),
      );
  }
  for (const item of syntax.exports?.items ?? []) {
    if (item.tag !== "type") continue;
    yield createTypeOccurrence(
      inspected,
      { package: resolved.name, name: item.name.text },
      item.name.region,
    );
  }
  for (const { tag, node } of walkSyntax(syntax.statements)) {
    if (tag === "type" && node.tag === "constant") {
      yield createTypeOccurrence(inspected, resolveTypeName(inspected, node.name), node.region);
    }
  }
}

type TypeName = { readonly package: string; readonly name: string };

/** Looks up a type in the file, then in its imports, then in Predef. */
function resolveTypeName({ file }: InspectedFile, name: string): TypeName {
  const { resolved } = file.checked;
  if (resolved.types.some((it) => it.name === name)) return { package: resolved.name, name };
  const imported = resolved.imports.find((it) => it.upper && it.local === name);
  return imported ?? { package: predef, name };
}

function createTypeOccurrence(
  inspected: InspectedFile,
  { package: owner, name }: TypeName,
  region: Occurrence["region"],
): Occurrence {
  const definition = () => {
    const types = inspected.packages.get(owner)?.resolved.types ?? [];
    const declared = types.find((it) => it.name === name);
    return declared && getDeclarationLocation(inspected, owner, declared);
  };
  return { kind: "type", name, region, type: undefined, typeAtUse: undefined, definition };
}
