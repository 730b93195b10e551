import type { OperationDeclaration, RulesDeclaration } from "./declaration.ts";
import {
  generateLegsHandler,
  generateStructs,
  keyPartHelpers,
  quoteString,
} from "./generate-legs.ts";
import { isRowBound, type Rules } from "./rules.ts";

/** Additions to the generated program, mainly for templates that a user will edit. */
export type ProgramOptions = {
  readonly package: string;
  /** The text of the comment at the top of the program. */
  readonly description: string;
  /** The initial balances, used when no state is given. */
  readonly initialBalances?: readonly (readonly [key: string, balance: string])[];
  /** Maps an operation's name to an expression to add or subtract instead of the amount itself. */
  readonly effects?: Readonly<Record<string, string>>;
  /** Definitions that the `effects` expressions need. */
  readonly helpers?: string;
  /** Default values, by field name. */
  readonly defaults?: Readonly<Record<string, string>>;
};

type Operation = OperationDeclaration;

/**
 * Generates the program for a file of JSON rules. Its `Spec` value leaves out what it cannot express, so the program
 * must be loaded together with `rules`.
 */
export function generateRulesProgram(declaration: RulesDeclaration, rules: Rules): string {
  const simple = Object.entries(declaration.operations).filter(([, each]) => isSimple(each));
  const simpleNames = new Set(simple.map(([name]) => name));
  const others = [...rules.operations].filter(([name]) => !simpleNames.has(name));
  const rowBounds = new Set(rules.bounds.filter(isRowBound).map(({ name }) => name));
  const limits = Object.entries(declaration.limits).filter(([name]) => !rowBounds.has(name));
  const structs = others.flatMap(([name, { fields }]) => generateStructs(toTypeName(name), fields));
  return generateProgram(
    { ...declaration, operations: Object.fromEntries(simple), limits: Object.fromEntries(limits) },
    { package: "Declared", description: "Generated from JSON rules." },
    {
      exports: [...structs.map(({ name }) => `${name}()`), ...others.map(([name]) => name)],
      definitions: [
        ...structs.map(({ source }) => source),
        ...(rules.keyLength > 1 ? [keyPartHelpers] : []),
        ...others.map(([name, each]) => generateLegsHandler(name, toTypeName(name), each)),
      ],
    },
  );
}

/** Returns whether an operation has one positive amount, and all its keys, amounts and notes are fields of the input. */
export function isSimple({ legs, allowZero, takes, adds, amount, notes }: Operation): boolean {
  return (
    legs === undefined && !allowZero && !/[./']/.test([...takes, ...adds, amount, ...notes].join())
  );
}

type Additions = { readonly exports: readonly string[]; readonly definitions: readonly string[] };

/**
 * Generates a Bosatsu program from a declaration with simple operations and numeric limits: input types, handlers and
 * specification in one package.
 */
export function generateProgram(
  declaration: RulesDeclaration,
  options: ProgramOptions,
  additions: Additions = { exports: [], definitions: [] },
): string {
  const operations = Object.entries(declaration.operations);
  const { newKeys } = declaration;
  const structs = operations.map(([name]) => `${toTypeName(name)}()`);
  const values = ["spec", "balances", "with_change", ...operations.map(([name]) => name)];
  const exported = [
    ...structs,
    ...values,
    ...additions.exports,
    ...(newKeys === undefined ? [] : ["new_keys"]),
  ];
  const parts = [
    `# ${options.description}\npackage ${options.package}`,
    `from Yichus/IO import IO, bind, cell, read, write\nfrom Yichus/Spec import (\n  ${listImports(declaration).join(", ")}\n)`,
    `export (\n  ${exported.join(", ")}\n)\nexposes (Yichus/IO, Yichus/Spec)`,
    `# The input fields of each operation. In a CSV batch, each field is a column.\n${operations.map((each) => generateStruct(each, options)).join("\n")}`,
    ...(options.helpers === undefined ? [] : [options.helpers]),
    ...(operations.some(([, { amount }]) => typeof amount === "string")
      ? [
          "# A negative amount would reverse the direction of the operation.\ndef is_positive(amount: Int) -> Bool: cmp_Int(amount, 0) matches GT",
        ]
      : []),
    generateWithChange(newKeys),
    `# The initial balances, used when --state is not given.
opening: Dict[String, Int] = {${(options.initialBalances ?? []).map(([key, balance]) => `${quoteString(key)}: ${balance}`).join(", ")}}

balances = cell("balances", opening)`,
    ...operations.map((each) => generateHandler(each, options)),
    ...additions.definitions,
    ...(newKeys === undefined
      ? []
      : [`# The initial balance of a new key.\nnew_keys = Default(_ -> Some(${newKeys}))`]),
    generateSpec(declaration, options),
  ];
  return `${parts.join("\n\n")}\n`;
}

/** Turns `reserve_seat` into `ReserveSeat`. */
export function toTypeName(operation: string): string {
  return operation.replaceAll(/(?:^|_)([a-z0-9])/g, (_, letter: string) => letter.toUpperCase());
}

function listImports({ operations, limits, newKeys }: RulesDeclaration): readonly string[] {
  const all = Object.values(operations);
  const bounds = Object.values(limits);
  const isUsed: readonly (readonly [name: string, isUsed: boolean])[] = [
    ["Operation", all.length > 0],
    ["Entries", true],
    ["Require", all.some(({ amount }) => typeof amount === "string")],
    ["Dec", all.some(({ takes }) => takes.length > 0)],
    ["Inc", all.some(({ adds }) => adds.length > 0)],
    ["AtLeast", bounds.some(({ atLeast }) => atLeast !== undefined)],
    ["AtMost", bounds.some(({ atMost }) => atMost !== undefined)],
    ["AllKeys", bounds.some(({ key, sumOf }) => key === undefined && sumOf === undefined)],
    ["Key", bounds.some(({ key }) => key !== undefined)],
    ["SumOf", bounds.some(({ sumOf }) => sumOf !== undefined)],
    ["Default", newKeys !== undefined],
  ];
  return ["Spec", ...isUsed.flatMap(([importName, isNeeded]) => (isNeeded ? [importName] : []))];
}

function listFields({ takes, adds, amount, notes }: Operation): readonly string[] {
  const names = [...takes, ...adds, ...(typeof amount === "string" ? [amount] : []), ...notes];
  return [...new Set(names)];
}

function generateStruct(
  [name, operation]: [string, Operation],
  { defaults = {} }: ProgramOptions,
): string {
  const fields = listFields(operation).map((field) => {
    const isNote = operation.notes.includes(field);
    const fallback = defaults[field] ?? (isNote ? '""' : undefined);
    const type = field === operation.amount ? "Int" : "String";
    return `${field}: ${type}${fallback === undefined ? "" : ` = ${fallback}`}`;
  });
  return `struct ${toTypeName(name)}(${fields.join(", ")})`;
}

function generateWithChange(newKeys: RulesDeclaration["newKeys"]): string {
  const fallback = newKeys === undefined ? "now" : `now.add_key(key, ${newKeys}.add(by))`;
  return `# Returns the balances with one of them changed.
def with_change(now: Dict[String, Int], key: String, by: Int) -> Dict[String, Int]:
  match now.get_key(key):
    case Some(balance): now.add_key(key, balance.add(by))
    case None: ${fallback}`;
}

/** Returns a pattern that binds only the needed fields. */
function generatePattern(name: string, operation: Operation, needed: readonly string[]): string {
  const fields = listFields(operation).map((field) => (needed.includes(field) ? field : "_"));
  return `${toTypeName(name)}(${fields.join(", ")})`;
}

function generateHandler(
  [name, operation]: [string, Operation],
  { effects = {} }: ProgramOptions,
): string {
  const { takes, adds, amount } = operation;
  const effect = effects[name] ?? String(amount);
  const needed = [...takes, ...adds, String(amount)];
  const changes = [
    ...takes.map((key) => `.with_change(${key}, 0.sub(${effect}))`),
    ...adds.map((key) => `.with_change(${key}, ${effect})`),
  ].join("");
  const after =
    typeof amount === "string"
      ? `now${changes} if is_positive(${amount}) else now`
      : `now${changes}`;
  return `def ${name}(${generatePattern(name, operation, needed)}: ${toTypeName(name)}) -> IO[Unit]:
  now <- balances.read().bind()
  balances.write(${after})`;
}

function generateSpec(
  { operations, limits }: RulesDeclaration,
  { effects = {} }: ProgramOptions,
): string {
  const all = Object.entries(operations);
  const operationSources = all.map(([name, operation]) => {
    const { takes, adds, amount } = operation;
    const pattern = (needed: string): string => generatePattern(name, operation, [needed]);
    const amountFunction = `${pattern(String(amount))} -> ${effects[name] ?? amount}`;
    const effectLines = [
      ...(typeof amount === "string"
        ? [`Require("${amount} above 0", ${pattern(amount)} -> is_positive(${amount}))`]
        : []),
      ...takes.map((key) => `Dec(${pattern(key)} -> ${key}, ${amountFunction})`),
      ...adds.map((key) => `Inc(${pattern(key)} -> ${key}, ${amountFunction})`),
    ];
    return `    Operation("${name}", [\n${effectLines.map((row) => `      ${row},\n`).join("")}    ]),\n`;
  });
  const bounds = Object.entries(limits).map(([name, { atLeast, atMost, key, sumOf }]) => {
    const keySelector = key === undefined ? "AllKeys" : `Key(${quoteString(key)})`;
    const keys =
      sumOf === undefined ? keySelector : `SumOf([${sumOf.map(quoteString).join(", ")}])`;
    const kind = atLeast === undefined ? "AtMost" : "AtLeast";
    return `    ${kind}(${quoteString(name)}, ${keys}, _ -> ${atLeast ?? atMost}),\n`;
  });
  return `# The debits and credits of each operation, and the bounds that must hold in every order.
spec: Spec[Dict[String, Int]] = Spec {
  cell: "balances",
  initial: opening,
  view: Entries(all -> all, balance -> balance),
  operations: [
${operationSources.join("")}  ],
  bounds: [
${bounds.join("")}  ],
}`;
}
