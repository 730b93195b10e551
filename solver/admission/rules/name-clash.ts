import type { RulesDeclaration } from "./declaration.ts";
import { isSimple, toTypeName } from "./generate-program.ts";

/** The values and types that a generated program uses, and that a user's name can shadow. */
const reservedValues = new Set(
  "add balances bind cell char_to_String cmp_Int concat_String escape_key_part foldl_List is_positive new_keys now opening partition_String read reverse spec sub to_key_part with_change write".split(
    " ",
  ),
);
const reservedTypes = new Set(
  "AllKeys AtLeast AtMost Bool Dec Default Dict Entries GT IO Inc Int Key List None Operation Require Some Spec String SumOf Unit".split(
    " ",
  ),
);

/** Returns an error message for a name that may keep the generated program from compiling, if there is one. */
export function findNameClash({ operations }: RulesDeclaration): string | undefined {
  const nameByTypeName = new Map<string, string>();
  for (const [name, operation] of Object.entries(operations)) {
    const { takes, adds, amount } = operation;
    const prefix = ` at /operations/${name}: `;
    const similarName = nameByTypeName.get(toTypeName(name));
    if (similarName !== undefined)
      return `${prefix}the name is too similar to ${similarName}; rename one of them`;
    nameByTypeName.set(toTypeName(name), name);
    if (reservedValues.has(name) || reservedTypes.has(toTypeName(name))) {
      return `${prefix}the name ${name} is reserved; rename the operation`;
    }
    if (!isSimple(operation)) continue;
    const field = [...takes, ...adds, String(amount)].find((each) => reservedValues.has(each));
    if (field !== undefined) return `${prefix}the name ${field} is reserved; rename the field`;
  }
  return undefined;
}
