import type { Declaration } from "./declaration.ts";
import { typeName } from "./program-text.ts";

/** The values and types that a generated program uses, and that a user's name can shadow. */
const values = new Set(
  "add balances bind cell cmp_Int is_positive new_keys now opening read spec sub with_change write".split(
    " ",
  ),
);
const types = new Set(
  "AllKeys AtLeast AtMost Bool Dec Default Dict Entries GT IO Inc Int Key None Operation Require Some Spec String SumOf Unit".split(
    " ",
  ),
);

/** Returns an error message for a name that may keep the generated program from compiling, if there is one. */
export function nameClash({ operations }: Declaration): string | undefined {
  const seen = new Map<string, string>();
  for (const [name, { takes, adds, amount }] of Object.entries(operations)) {
    const at = ` at /operations/${name}: `;
    const twin = seen.get(typeName(name));
    if (twin !== undefined) return `${at}the name is too similar to ${twin}; rename one of them`;
    seen.set(typeName(name), name);
    if (values.has(name) || types.has(typeName(name))) {
      return `${at}the name ${name} is reserved; rename the operation`;
    }
    const field = [...takes, ...adds, String(amount)].find((each) => values.has(each));
    if (field !== undefined) return `${at}the name ${field} is reserved; rename the field`;
  }
  return undefined;
}
