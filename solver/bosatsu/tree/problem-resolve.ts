import type { Region } from "./source.ts";

/** Problems found by name resolution and desugaring. */
export type ResolveProblem = PackageProblem | NameProblem | DeclarationProblem | DesugaringProblem;

/** Names that were probably meant, best first. */
type Suggestions = readonly string[];

/** Problems with packages, imports and exports. */
type PackageProblem =
  | { readonly code: "DuplicatedPackageError"; readonly name: string; readonly firstPath: string }
  | {
      readonly code: "UnknownImportPackage";
      readonly name: string;
      readonly suggestions: Suggestions;
    }
  /** `packages` starts and ends with the package in which the problem is reported. */
  | { readonly code: "CircularDependency"; readonly packages: readonly string[] }
  /** This package was not checked, because the imported package `name` has errors. */
  | { readonly code: "ImportHasErrors"; readonly name: string }
  /** The package is nested too deeply for the JavaScript stack. */
  | { readonly code: "NestedTooDeep" }
  /** Counts the problems that were left out; `MoreLints` if all are lints. */
  | { readonly code: "MoreProblems" | "MoreLints"; readonly count: number }
  | {
      readonly code: "UnknownImportName";
      readonly package: string;
      readonly name: string;
      /** True if the package defines it, or has it as an opaque type, but does not export it. */
      readonly isPrivate: boolean;
      readonly suggestions: Suggestions;
      /** The names that the package does export. */
      readonly exported: readonly string[];
    }
  | { readonly code: "DuplicatedImport"; readonly name: string }
  | {
      readonly code: "UnknownExport";
      readonly name: string;
      /** True if the name is capitalized, as the names of types are. */
      readonly isTypeName: boolean;
      /** True if the name is only imported. A package can export only its own definitions. */
      readonly imported: boolean;
      readonly suggestions: Suggestions;
    }
  | { readonly code: "DuplicateExposes" };

/** A name that is not in scope. `laterDefinition` is the location of a definition further down in the package. */
type NameProblem =
  | { readonly code: "VarNotInScope"; readonly name: string; readonly suggestions: Suggestions }
  | {
      readonly code: "UsedBeforeDefined";
      readonly name: string;
      readonly laterDefinition: Region;
      /** True if the name is used inside its own `=` binding, which cannot refer to itself. */
      readonly isSelfReference: boolean;
      /** For mutual recursion, the enclosing definition, on which `name` depends in turn. */
      readonly mutualCaller: string | undefined;
    }
  | {
      readonly code: "UnknownConstructor";
      readonly name: string;
      readonly laterDefinition: Region | undefined;
      /** True when there is a type of this name, but its constructors are not visible here. */
      readonly opaque: boolean;
      readonly suggestions: Suggestions;
    }
  | {
      readonly code: "UnknownTypeName";
      readonly name: string;
      readonly laterDefinition: Region | undefined;
      readonly suggestions: Suggestions;
    };

/** Errors in type declarations and externals. */
type DeclarationProblem =
  /**
   * A name that is defined twice. The problem is reported at the first definition, and `duplicateRegion` is the
   * location of the second.
   */
  | {
      readonly code: "Duplication";
      readonly bindingKind: "type" | "constructor" | "external" | "field";
      readonly name: string;
      readonly duplicateRegion: Region;
    }
  | { readonly code: "ExtDefShadow"; readonly name: string }
  /**
   * `missing` lists the type variables that are used but not declared. If it is empty, `repeated` lists those that are
   * declared twice.
   */
  | {
      readonly code: "InvalidTypeParameters";
      readonly name: string;
      readonly missing: readonly string[];
      readonly repeated: readonly string[];
    }
  | {
      readonly code: "UnscopedTypeParameters" | "MissingEnumBranchTypeParameters";
      readonly type: string;
      readonly constructor: string;
      readonly missing: readonly string[];
    }
  | {
      readonly code: "AmbiguousEnumTypeParameters";
      readonly type: string;
      readonly params: readonly string[];
      readonly field: string;
    }
  | {
      readonly code: "DuplicateTypeParamOwnership";
      readonly constructor: string;
      readonly params: readonly string[];
    }
  | {
      readonly code: "InvalidDefTypeParameters";
      readonly name: string;
      readonly unused: readonly string[];
      readonly repeated: readonly string[];
    }
  /** A type alias that is used with too few arguments to be expanded. */
  | {
      readonly code: "AliasNeedsArguments";
      readonly name: string;
      readonly expected: number;
      readonly actual: number;
    }
  | { readonly code: "ConstructorDefaultRequiresTypeAnnotation"; readonly field: string }
  | {
      readonly code: "ConstructorDefaultReferencesParam" | "ConstructorDefaultOutOfScope";
      readonly field: string;
      readonly name: string;
    };

/** Errors in syntactic sugar. */
type DesugaringProblem =
  | { readonly code: "PatternShadow"; readonly names: readonly string[] }
  | { readonly code: "MatchesPatternBinding"; readonly names: readonly string[] }
  /** `name` is set if the pattern is a bare name. */
  | { readonly code: "MatchesPatternAlwaysTrue"; readonly name: string | undefined }
  | { readonly code: "NestedGuardedMatchesInGuard" }
  | {
      readonly code: "InvalidArgCount";
      readonly constructor: string;
      readonly expected: number;
      readonly actual: number;
    }
  | {
      readonly code: "MissingArg";
      readonly constructor: string;
      readonly fields: readonly string[];
      readonly usedIn: "record" | "pattern";
    }
  | {
      readonly code: "UnexpectedField";
      readonly constructor: string;
      readonly field: string;
      readonly suggestions: Suggestions;
    }
  | {
      readonly code: "RecordUpdateRequiresSingleConstructor";
      readonly constructor: string;
      readonly type: string;
    }
  | { readonly code: "RecordUpdateNoFieldsFromBase"; readonly constructor: string }
  | { readonly code: "RecordUpdateRequiresExplicitField"; readonly constructor: string }
  | {
      readonly code: "RecordUpdateDuplicateField";
      readonly constructor: string;
      readonly field: string;
    }
  | {
      readonly code: "PatternDuplicateField";
      readonly constructor: string;
      readonly field: string;
    }
  | { readonly code: "ConstructorEmptyParens"; readonly constructor: string }
  | { readonly code: "InvalidArity"; readonly actual: number; readonly max: number }
  | {
      readonly code: "TooManyConstructorArgs";
      readonly patternKind: "tuple" | "fields";
      readonly actual: number;
      readonly max: number;
    };
