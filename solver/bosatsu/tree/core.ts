import type { Region } from "./source.ts";
import type { Literal } from "./syntax.ts";
import type { BoundVariable, Kind, Type, Variance } from "./type.ts";

/**
 * The core language that name resolution produces: every name is resolved and all syntactic sugar is removed. Lists
 * and blocks stay n-ary, so that no pass recurses once per item.
 */

/** Unique within a package; a rebinding of a name gets a new one. */
export type LocalId = number;

/** A local variable at its binding site. Generated names begin with `_`, and lints ignore them. */
export type Local = { readonly id: LocalId; readonly name: string; readonly region: Region };

/**
 * A reference to a top-level value. `name` is unique in its package, because the resolver renames top-level names that
 * are rebound.
 */
export type GlobalRef = { readonly package: string; readonly name: string };

export type ConstructorRef = { readonly package: string; readonly name: string };

export type Expr =
  | { readonly tag: "local"; readonly id: LocalId; readonly name: string; readonly region: Region }
  | {
      readonly tag: "global";
      readonly package: string;
      readonly name: string;
      /** The name as written at this use, for messages and for suggestions about shadowing. */
      readonly written: string;
      readonly region: Region;
    }
  | { readonly tag: "constructor"; readonly ref: ConstructorRef; readonly region: Region }
  | { readonly tag: "literal"; readonly literal: Literal; readonly region: Region }
  | {
      readonly tag: "lambda";
      readonly params: readonly Parameter[];
      readonly body: Expr;
      readonly region: Region;
    }
  | {
      readonly tag: "apply";
      readonly fn: Expr;
      readonly args: readonly Expr[];
      readonly region: Region;
    }
  | {
      readonly tag: "block";
      readonly bindings: readonly Binding[];
      readonly body: Expr;
      readonly region: Region;
    }
  | {
      readonly tag: "list";
      readonly items: readonly { readonly tag: "item" | "splice"; readonly value: Expr }[];
      readonly region: Region;
    }
  | {
      readonly tag: "match";
      readonly origin: MatchOrigin;
      readonly scrutinee: Expr;
      readonly branches: readonly CoreBranch[];
      readonly region: Region;
    }
  | {
      readonly tag: "annotate";
      readonly value: Expr;
      readonly type: Type;
      /** Where the type was written. */
      readonly typeRegion: Region;
      readonly region: Region;
    }
  /** Quantifies the named type variables over `body`: a def's signature, or a whole definition. */
  | {
      readonly tag: "generic";
      readonly vars: readonly BoundVariable[];
      readonly body: Expr;
      readonly region: Region;
    };

/**
 * The source construct of a match. `if` includes ternaries. `matches` is a standalone `e matches p`, and `if-matches`
 * is a condition that consists of one (its last branch is the else). `bind` is the pattern of a binding or left-apply,
 * `parameter` the pattern of a lambda or def parameter, `for` the pattern of a comprehension, and `update` a record
 * update. All but the first three have one source branch.
 */
export type MatchOrigin =
  | "match"
  | "recur"
  | "loop"
  | "if"
  | "matches"
  | "if-matches"
  | "bind"
  | "parameter"
  | "for"
  | "update";

/**
 * A function parameter. For a bare name, `x: T` or `p as x`, the parameter is that name's local, so `recur` can name
 * it. Any other pattern gets a generated local and a `parameter` match around the body.
 */
export type Parameter = { readonly local: Local; readonly type: Type | undefined };

/**
 * A binding in a block. `def` is true for a function definition and false for an `=` binding. `recursive` is true if a
 * def refers to itself.
 */
export type Binding = {
  readonly local: Local;
  readonly value: Expr;
  readonly recursive: boolean;
  readonly def: boolean;
  /** From the start of the binding or def to the end of its right side. */
  readonly region: Region;
};

/**
 * A branch of a match. It is skipped if its guard fails. The names that a `matches` guard binds are also in scope in
 * the body.
 */
export type CoreBranch = {
  readonly pattern: CorePattern;
  readonly guard: Guard | undefined;
  readonly body: Expr;
  /** The pattern's own region as written. */
  readonly patternRegion: Region;
  readonly region: Region;
};

export type Guard =
  | { readonly tag: "condition"; readonly condition: Expr }
  | {
      readonly tag: "matches";
      readonly value: Expr;
      readonly pattern: CorePattern;
      readonly guard: Guard | undefined;
      readonly region: Region;
    };

/** Constructor patterns list one pattern per field, in field order; omitted fields are wildcards. */
export type CorePattern =
  | { readonly tag: "wildcard"; readonly region: Region }
  | { readonly tag: "bind"; readonly local: Local; readonly region: Region }
  | { readonly tag: "literal"; readonly literal: Literal; readonly region: Region }
  | {
      readonly tag: "constructor";
      readonly ref: ConstructorRef;
      readonly args: readonly CorePattern[];
      readonly region: Region;
    }
  | { readonly tag: "list"; readonly items: readonly CoreListItem[]; readonly region: Region }
  | { readonly tag: "string"; readonly parts: readonly CoreStringPart[]; readonly region: Region }
  | {
      readonly tag: "as";
      readonly pattern: CorePattern;
      readonly local: Local;
      readonly region: Region;
    }
  /** Each alternative binds the same locals, because the resolver gives equal names equal ids. */
  | {
      readonly tag: "union";
      readonly alternatives: readonly CorePattern[];
      readonly region: Region;
    }
  | {
      readonly tag: "annotated";
      readonly pattern: CorePattern;
      readonly type: Type;
      readonly region: Region;
    };

export type CoreListItem =
  | { readonly tag: "item"; readonly pattern: CorePattern }
  | { readonly tag: "glob"; readonly local: Local | undefined; readonly region: Region };

export type CoreStringPart =
  | { readonly tag: "text"; readonly text: string }
  | { readonly tag: "glob" | "char"; readonly local: Local | undefined; readonly region: Region };

// Declarations

/** A field. `default` names the top-level value that the resolver generates from the default expression. */
export type FieldDeclaration = {
  readonly name: string;
  readonly type: Type;
  readonly default: GlobalRef | undefined;
  readonly region: Region;
};

export type ConstructorDeclaration = {
  readonly package: string;
  readonly name: string;
  /** The type it belongs to, in the same package. */
  readonly typeName: string;
  /** Position among the type's constructors. */
  readonly index: number;
  readonly fields: readonly FieldDeclaration[];
  /**
   * The constructor's own type variables, which do not appear in its result type. Their `kind` is `undefined` unless
   * the source states it.
   */
  readonly existentials: readonly DeclaredParameter[];
  readonly region: Region;
};

export type DeclaredParameter = {
  readonly name: string;
  readonly variance: Variance | undefined;
  readonly kind: Kind | undefined;
};

export type TypeDeclaration = {
  readonly package: string;
  readonly name: string;
  readonly params: readonly DeclaredParameter[];
  readonly body:
    | { readonly tag: "data"; readonly constructors: readonly ConstructorDeclaration[] }
    | { readonly tag: "external" }
    | { readonly tag: "alias"; readonly type: Type };
  readonly region: Region;
};

/** A top-level value in source order. */
export type TopLevel =
  | {
      readonly tag: "value";
      /** Unique in the package. */
      readonly name: string;
      /**
       * The source name, or `undefined` for a generated value. Generated names have a prefix: `_ignored` for `_ = e`
       * or a pattern without names, `_pattern` for the right side of a top-level pattern, and `_default_` for a
       * field's default.
       */
      readonly written: string | undefined;
      readonly value: Expr;
      readonly recursive: boolean;
      readonly def: boolean;
      readonly region: Region;
      /**
       * True if a name in the value could not be resolved. Later phases skip the value and everything that depends on
       * it.
       */
      readonly broken: boolean;
    }
  | {
      readonly tag: "external";
      readonly name: string;
      readonly type: Type;
      readonly region: Region;
    };

export type ResolvedImport = {
  readonly package: string;
  readonly name: string;
  readonly local: string;
  /** True if the name is capitalized, which means that it is a type or a constructor. */
  readonly upper: boolean;
  /** False when nothing in the package mentions it. */
  readonly used: boolean;
  readonly region: Region;
};

export type ResolvedExport =
  | {
      readonly tag: "value";
      readonly name: string;
      readonly global: string;
      readonly region: Region;
    }
  | {
      readonly tag: "type";
      readonly name: string;
      readonly constructors: boolean;
      readonly region: Region;
    };

/** A package whose names are resolved. A `recursive` top-level value refers to itself with a `global` expression. */
export type ResolvedPackage = {
  readonly path: string;
  readonly name: string;
  readonly imports: readonly ResolvedImport[];
  readonly exports: readonly ResolvedExport[];
  /** `undefined` when the source has no `exposes` line, which means the same as an empty one. */
  readonly exposes: { readonly packages: readonly string[]; readonly region: Region } | undefined;
  /** The `package` line, at which problems with the whole package are reported. */
  readonly headerRegion: Region;
  readonly types: readonly TypeDeclaration[];
  /** The top-level values, in source order. A value, like a type, may mention only the declarations that precede it. */
  readonly values: readonly TopLevel[];
};

export type ExprOf<Tag extends Expr["tag"]> = Extract<Expr, { readonly tag: Tag }>;

/** Returns the constructors of a struct or an enum, and none for any other type. */
export function getVariants(type: TypeDeclaration | undefined): readonly ConstructorDeclaration[] {
  return type?.body.tag === "data" ? type.body.constructors : [];
}
