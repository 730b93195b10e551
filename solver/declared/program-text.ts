import type { Declaration } from "./declaration.ts";

/** Additions to the generated program, mainly for templates that a user will edit. */
export type Wording = {
  readonly package: string;
  /** What it is about, in a comment at its top. */
  readonly about: string;
  /** What keys start with where no state is given. */
  readonly opening?: readonly (readonly [key: string, balance: string])[];
  /** By operation: what is added or taken, in place of the amount itself. */
  readonly effects?: Readonly<Record<string, string>>;
  /** Definitions that these need. */
  readonly helpers?: string;
  /** Default values, by field name. */
  readonly defaults?: Readonly<Record<string, string>>;
};

type Operation = Declaration["operations"][string];

/** Writes a declaration as a program in Bosatsu: input types, handlers and specification in one package. */
export function programText(declaration: Declaration, wording: Wording): string {
  const operations = Object.entries(declaration.operations);
  const { newKeys } = declaration;
  const structs = operations.map(([name]) => `${typeName(name)}()`);
  const values = ["spec", "balances", "with_change", ...operations.map(([name]) => name)];
  const exported = [...structs, ...values, ...(newKeys === undefined ? [] : ["new_keys"])];
  const parts = [
    `# ${wording.about}\npackage ${wording.package}`,
    `from Yichus/IO import IO, bind, cell, read, write\nfrom Yichus/Spec import (\n  ${importsOf(declaration).join(", ")}\n)`,
    `export (\n  ${exported.join(", ")}\n)\nexposes (Yichus/IO, Yichus/Spec)`,
    `# The input fields of each operation. In a CSV batch, each field is a column.\n${operations.map((each) => structText(each, wording)).join("\n")}`,
    ...(wording.helpers === undefined ? [] : [wording.helpers]),
    ...(operations.some(([, { amount }]) => typeof amount === "string")
      ? [
          "# A negative amount would reverse the direction of the operation.\ndef is_positive(amount: Int) -> Bool: cmp_Int(amount, 0) matches GT",
        ]
      : []),
    changeText(newKeys),
    `# The initial balances, used when --state is not given.
opening: Dict[String, Int] = {${(wording.opening ?? []).map(([key, balance]) => `${literal(key)}: ${balance}`).join(", ")}}

balances = cell("balances", opening)`,
    ...operations.map((each) => handlerText(each, wording)),
    ...(newKeys === undefined
      ? []
      : [`# The initial balance of a new key.\nnew_keys = Default(_ -> Some(${newKeys}))`]),
    specText(declaration, wording),
  ];
  return `${parts.join("\n\n")}\n`;
}

/** Turns `reserve_seat` into `ReserveSeat`. */
export function typeName(operation: string): string {
  return operation.replaceAll(/(?:^|_)([a-z0-9])/g, (_, letter: string) => letter.toUpperCase());
}

function importsOf({ operations, limits, newKeys }: Declaration): readonly string[] {
  const all = Object.values(operations);
  const bounds = Object.values(limits);
  const isUsed: readonly (readonly [name: string, isUsed: boolean])[] = [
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
  return ["Spec", "Operation", "Entries", ...isUsed.flatMap(([it, is]) => (is ? [it] : []))];
}

function fieldsOf({ takes, adds, amount, notes }: Operation): readonly string[] {
  const names = [...takes, ...adds, ...(typeof amount === "string" ? [amount] : []), ...notes];
  return [...new Set(names)];
}

function structText([name, operation]: [string, Operation], { defaults = {} }: Wording): string {
  const fields = fieldsOf(operation).map((field) => {
    const isNote = operation.notes.includes(field);
    const otherwise = defaults[field] ?? (isNote ? '""' : undefined);
    const type = field === operation.amount ? "Int" : "String";
    return `${field}: ${type}${otherwise === undefined ? "" : ` = ${otherwise}`}`;
  });
  return `struct ${typeName(name)}(${fields.join(", ")})`;
}

function changeText(newKeys: Declaration["newKeys"]): string {
  const otherwise = newKeys === undefined ? "now" : `now.add_key(key, ${newKeys}.add(by))`;
  return `# Returns the balances with one of them changed.
def with_change(now: Dict[String, Int], key: String, by: Int) -> Dict[String, Int]:
  match now.get_key(key):
    case Some(balance): now.add_key(key, balance.add(by))
    case None: ${otherwise}`;
}

/** Returns a pattern that binds only the needed fields. */
function patternOf(name: string, operation: Operation, needed: readonly string[]): string {
  const fields = fieldsOf(operation).map((field) => (needed.includes(field) ? field : "_"));
  return `${typeName(name)}(${fields.join(", ")})`;
}

function handlerText([name, operation]: [string, Operation], { effects = {} }: Wording): string {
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
  return `def ${name}(${patternOf(name, operation, needed)}: ${typeName(name)}) -> IO[Unit]:
  now <- balances.read().bind()
  balances.write(${after})`;
}

function specText({ operations, limits }: Declaration, { effects = {} }: Wording): string {
  const all = Object.entries(operations);
  const declared = all.map(([name, operation]) => {
    const { takes, adds, amount } = operation;
    const pattern = (needed: string): string => patternOf(name, operation, [needed]);
    const size = `${pattern(String(amount))} -> ${effects[name] ?? amount}`;
    const rows = [
      ...(typeof amount === "string"
        ? [`Require("${amount} above 0", ${pattern(amount)} -> is_positive(${amount}))`]
        : []),
      ...takes.map((key) => `Dec(${pattern(key)} -> ${key}, ${size})`),
      ...adds.map((key) => `Inc(${pattern(key)} -> ${key}, ${size})`),
    ];
    return `    Operation("${name}", [\n${rows.map((row) => `      ${row},\n`).join("")}    ]),\n`;
  });
  const bounds = Object.entries(limits).map(([name, { atLeast, atMost, key, sumOf }]) => {
    const only = key === undefined ? "AllKeys" : `Key(${literal(key)})`;
    const keys = sumOf === undefined ? only : `SumOf([${sumOf.map(literal).join(", ")}])`;
    const kind = atLeast === undefined ? "AtMost" : "AtLeast";
    return `    ${kind}(${literal(name)}, ${keys}, _ -> ${atLeast ?? atMost}),\n`;
  });
  return `# The debits and credits of each operation, and the bounds that must hold in every order.
spec: Spec[Dict[String, Int]] = Spec {
  cell: "balances",
  initial: opening,
  view: Entries(all -> all, balance -> balance),
  operations: [
${declared.join("")}  ],
  bounds: [
${bounds.join("")}  ],
}`;
}

/** Quotes a string and escapes `${`, which would begin an interpolation. */
function literal(text: string): string {
  return JSON.stringify(text).replaceAll("${", "\\${");
}
