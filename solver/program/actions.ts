import type { SourceLocation } from "../bosatsu/tree/source.ts";
import type { External, Externals, Fn, Opaque, Value } from "../bosatsu/tree/value.ts";

/** The Bosatsu package whose externals (functions implemented in JavaScript) this module provides. */
export const ioPackage = "Yichus/IO";

/** A program's mutable cell. Cells are compared by identity, not by name. */
export type Cell = Opaque & {
  readonly opaque: "cell";
  readonly name: string;
  readonly initial: Value;
};

/**
 * A Bosatsu `IO` value. It only describes reads and writes of cells. The interpreter that runs it decides what happens
 * between them.
 */
export type IoAction = Opaque & { readonly opaque: "IO" } & (
    | { readonly tag: "pure"; readonly value: Value }
    | { readonly tag: "bind"; readonly first: IoAction; readonly next: Fn }
    | { readonly tag: "read"; readonly cell: Cell }
    | {
        readonly tag: "write";
        readonly cell: Cell;
        readonly value: Value;
        readonly location: SourceLocation;
      }
    | { readonly tag: "transaction"; readonly program: IoAction }
    | { readonly tag: "await"; readonly cell: Cell; readonly ready: Fn }
  );

/**
 * The JavaScript implementations of the external functions of Yichus/IO. `write` is created separately for each source
 * location that uses it, so that a wrong write can be traced to its line.
 */
export const ioExternals: Externals = new Map([
  [
    ioPackage,
    new Map<string, External>([
      [
        "pure",
        createExternal((value) =>
          createAction({ opaque: "IO", tag: "pure", value: requireArgument(value) }),
        ),
      ],
      [
        "bind",
        createExternal((first, next) =>
          createAction({ opaque: "IO", tag: "bind", first: asAction(first), next: asFn(next) }),
        ),
      ],
      ["cell", createExternal((name, initial) => createCell(name, initial))],
      [
        "read",
        createExternal((cell) => createAction({ opaque: "IO", tag: "read", cell: asCell(cell) })),
      ],
      ["write", { tag: "located", createValue: createWriteExternal }],
      [
        "transaction",
        createExternal((program) =>
          createAction({ opaque: "IO", tag: "transaction", program: asAction(program) }),
        ),
      ],
      [
        "await",
        createExternal((cell, ready) =>
          createAction({ opaque: "IO", tag: "await", cell: asCell(cell), ready: asFn(ready) }),
        ),
      ],
    ]),
  ],
]);

function createExternal(fn: Fn): External {
  return { tag: "plain", value: fn };
}

/** Type-checks an object literal as an `IoAction`, where only a `Value` is expected. */
function createAction(literal: IoAction): IoAction {
  return literal;
}

function createWriteExternal(location: SourceLocation): Value {
  return (cell, value) =>
    createAction({
      opaque: "IO",
      tag: "write",
      cell: asCell(cell),
      value: requireArgument(value),
      location,
    });
}

function createCell(name: Value | undefined, initial: Value | undefined): Cell {
  if (typeof name !== "string") throw new TypeError(`a cell's name is ${typeof name}`);
  return { opaque: "cell", name, initial: requireArgument(initial) };
}

export function isCell(value: Value): value is Cell {
  return typeof value === "object" && "opaque" in value && value.opaque === "cell";
}

function isAction(value: Value): value is IoAction {
  return typeof value === "object" && "opaque" in value && value.opaque === "IO";
}

// Bosatsu's type checker guarantees these shapes, so a failure below is an internal error.

function asCell(value: Value | undefined): Cell {
  if (value === undefined || !isCell(value)) throw new TypeError("a cell was expected");
  return value;
}

export function asAction(value: Value | undefined): IoAction {
  if (value === undefined || !isAction(value)) throw new TypeError("an IO was expected");
  return value;
}

export function asFn(value: Value | undefined): Fn {
  if (typeof value !== "function") throw new TypeError("a function was expected");
  return value;
}

function requireArgument(value: Value | undefined): Value {
  if (value === undefined) throw new TypeError("an argument is missing");
  return value;
}
