import { buildSignature } from "../check/types/constructors.ts";
import type { FieldDeclaration, Local } from "../tree/core.ts";
import type { Region, SourceLocation } from "../tree/source.ts";
import type { Type } from "../tree/type.ts";
import type { DeclaredConstructor, InspectedFile } from "./definitions.ts";
import { findTopLevel, getDeclarationLocation, writtenName } from "./definitions.ts";

/** `expression` and `pattern` have no name: a literal, a list or `_`. */
export type OccurrenceKind =
  | "value"
  | "local"
  | "constructor"
  | "field"
  | "type"
  | "expression"
  | "pattern";

/** A name or expression in a file, with its type and its definition. */
export type Occurrence = {
  readonly kind: OccurrenceKind;
  /** Empty when there is none. */
  readonly name: string;
  readonly region: Region;
  /** As defined, where it could be found. */
  readonly type: Type | undefined;
  /** As used here, where that is known. */
  readonly here: Type | undefined;
  /** Lazy, so that a library package is loaded only when needed. */
  readonly definition: () => SourceLocation | undefined;
};

/** Where a name stands, and its type there. */
export type Use = { readonly region: Region; readonly here?: Type | undefined };

type Global = { readonly package: string; readonly name: string; readonly written: string };

export function globalUse(focus: InspectedFile, ref: Global, { region, here }: Use): Occurrence {
  return {
    kind: "value",
    name: ref.written,
    region,
    type: focus.packages.get(ref.package)?.valueTypes.get(ref.name) ?? here,
    here,
    definition: () => {
      const value = findTopLevel(focus, ref);
      const name = value && writtenName(value);
      if (value === undefined || name === undefined) return undefined;
      return getDeclarationLocation(focus, ref.package, { region: value.region, name });
    },
  };
}

export function localUse(focus: InspectedFile, local: Local, { region, here }: Use): Occurrence {
  const { checked } = focus.file;
  const definition: SourceLocation = { path: checked.resolved.path, region: local.region };
  return {
    kind: "local",
    name: local.name,
    region,
    type: checked.localTypes.get(local.id) ?? here,
    here,
    definition: () => definition,
  };
}

export function constructorUse(
  focus: InspectedFile,
  declared: DeclaredConstructor,
  { region, here }: Use,
): Occurrence {
  const { name, package: owner } = declared.variant;
  return {
    kind: "constructor",
    name,
    region,
    type: buildSignature(declared.kinded, declared.variant).type,
    here,
    definition: () => getDeclarationLocation(focus, owner, declared.variant),
  };
}

/** The type of a field is written with the variables of what declares it. */
export function fieldUse(
  focus: InspectedFile,
  { variant }: DeclaredConstructor,
  field: FieldDeclaration,
  { region, here }: Use,
): Occurrence {
  const definition = () => getDeclarationLocation(focus, variant.package, field);
  return { kind: "field", name: field.name, region, type: field.type, here, definition };
}

export function nameless(kind: "expression" | "pattern", region: Region, type: Type): Occurrence {
  return { kind, name: "", region, type, here: undefined, definition: () => undefined };
}
