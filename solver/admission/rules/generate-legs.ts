import type { FieldReference, InputField, KeyPart, Movement, RuleOperation } from "./rules.ts";

// Generates the types and the handler of an operation with several amounts, `allowZero`, a list, or a composite or constant
// key. A `Spec` cannot express all of these, so their effects are read from the rules instead (see `legs.ts`).

/** Returns the struct of the input, after the struct of each list's items. */
export function generateStructs(
  typeName: string,
  fields: readonly InputField[],
): readonly { readonly name: string; readonly source: string }[] {
  const declarations = fields.map(({ name, role }) => {
    const list = `List[${getItemTypeName(typeName, name)}]`;
    return `${name}: ${{ key: "String", amount: "Int", note: 'String = ""', list }[role]}`;
  });
  return [
    ...fields.flatMap(({ name, role, itemFields }) =>
      role === "list" ? generateStructs(getItemTypeName(typeName, name), itemFields) : [],
    ),
    { name: typeName, source: `struct ${typeName}(${declarations.join(", ")})` },
  ];
}

/** No operation has this type name, because `toTypeName` leaves no `_` before a lowercase letter. */
function getItemTypeName(typeName: string, list: string): string {
  return `${typeName}_${list}`;
}

export function generateLegsHandler(
  name: string,
  typeName: string,
  { fields, movements }: RuleOperation,
): string {
  const steps = movements.map((movement, index) => {
    const [before, after] = [`state_${index}`, `state_${index + 1}`];
    const list = fields[movement.list ?? -1];
    if (list === undefined) return `  ${after} = ${before}${generateChanges(movement)}\n`;
    const used = listReferences(movement).flatMap((each) => (each.isInItem ? each.position : []));
    const item = generatePattern("item", list.itemFields, used);
    const step = `(now, ${getItemTypeName(typeName, list.name)}(${item})) -> now${generateChanges(movement)}`;
    return `  ${after} = field_${movement.list}.foldl_List(${before}, ${step})\n`;
  });
  const used = movements.flatMap((movement) =>
    listReferences(movement).map((each) => (each.isInItem ? (movement.list ?? -1) : each.position)),
  );
  return `def ${name}(${typeName}(${generatePattern("field", fields, used)}): ${typeName}) -> IO[Unit]:
  state_0 <- balances.read().bind()
${steps.join("")}  balances.write(state_${movements.length})`;
}

/** The Bosatsu counterpart of the escaping in `composite-key.ts`. */
export const keyPartHelpers = `def escape_key_part(part: String, done: List[String]) -> String:
  loop part:
    case "": concat_String(done.reverse())
    case "%\${rest}": escape_key_part(rest, ["%25", *done])
    case "/\${rest}": escape_key_part(rest, ["%2F", *done])
    case "$.{first}\${rest}": escape_key_part(rest, [char_to_String(first), *done])

def to_key_part(part: String) -> String:
  match (partition_String(part, "%"), partition_String(part, "/")):
    case (None, None): part
    case _: escape_key_part(part, [])`;

/** Quotes a string and escapes `${` and `$.{`, which would begin an interpolation. */
export function quoteString(text: string): string {
  return JSON.stringify(text).replaceAll(/\$\.?\{/g, "\\$&");
}

function listReferences({ takes, adds, amount }: Movement): readonly FieldReference[] {
  return [...takes.flat(), ...adds.flat(), amount].filter((each) => typeof each === "object");
}

function generatePattern(
  prefix: string,
  fields: readonly InputField[],
  used: readonly number[],
): string {
  return fields.map((_, index) => (used.includes(index) ? `${prefix}_${index}` : "_")).join(", ");
}

function generateChanges({ takes, adds, amount }: Movement): string {
  const size = typeof amount === "bigint" ? String(amount) : generateValue(amount);
  return [
    ...takes.map((key) => `.with_change(${generateKey(key)}, 0.sub(${size}))`),
    ...adds.map((key) => `.with_change(${generateKey(key)}, ${size})`),
  ].join("");
}

function generateKey(parts: readonly KeyPart[]): string {
  const values = parts.map(generateValue);
  if (values.length === 1) return values.join();
  return `concat_String([${values.map((value) => `to_key_part(${value})`).join(', "/", ')}])`;
}

function generateValue(part: KeyPart): string {
  if (typeof part === "string") return quoteString(part);
  return `${part.isInItem ? "item" : "field"}_${part.position}`;
}
