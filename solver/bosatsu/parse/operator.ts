/**
 * The operator characters, from tightest to loosest binding. The first character in which two operators differ decides
 * their precedence.
 */
const characters = "./%*-+<>!$&^|?~=";

export function isOperatorCharacter(character: string | undefined): boolean {
  return character !== undefined && character !== "" && characters.includes(character);
}

/**
 * Returns the longest run of operator characters here, unless it is `.`, `=`, `<-` or `->`, which mean
 * something else.
 */
export function peekOperator(text: string, offset: number): string | undefined {
  let end = offset;
  while (isOperatorCharacter(text[end])) end += 1;
  const token = text.slice(offset, end);
  const reserved = ["", ".", "=", "<-", "->"];
  return reserved.includes(token) ? undefined : token;
}

/** Returns whether the token is at the offset and is not just the start of a longer operator. */
export function isStandaloneToken(text: string, offset: number, token: "=" | "<-" | "->"): boolean {
  return text.startsWith(token, offset) && !isOperatorCharacter(text[offset + token.length]);
}

/** Returns whether `left` binds tighter than `right`. An operator binds tighter than any prefix of itself. */
export function isTighter(left: string, right: string): boolean {
  const commonLength = Math.min(left.length, right.length);
  for (let index = 0; index < commonLength; index += 1) {
    const difference =
      characters.indexOf(left.charAt(index)) - characters.indexOf(right.charAt(index));
    if (difference !== 0) return difference < 0;
  }
  return left.length > right.length;
}

/**
 * Combines a chain of operands and operators. This deliberately differs from standard precedence parsing, and it
 * defines the language: a tighter operator takes as its left operand everything accumulated since the last looser
 * operator, so `20 == 2 + 3 * 4` is `20 == ((2 + 3) * 4)`.
 */
export function reduceChain<Operand, Operator extends { readonly token: string }>(
  first: Operand,
  rest: readonly { readonly operator: Operator; readonly operand: Operand }[],
  combine: (left: Operand, operator: Operator, right: Operand) => Operand,
): Operand {
  let left = first;
  let pending: { operator: Operator; operand: Operand } | undefined;
  for (const { operator, operand } of rest) {
    if (pending === undefined) {
      pending = { operator, operand };
    } else if (isTighter(operator.token, pending.operator.token)) {
      pending = {
        operator: pending.operator,
        operand: combine(pending.operand, operator, operand),
      };
    } else {
      left = combine(left, pending.operator, pending.operand);
      pending = { operator, operand };
    }
  }
  return pending === undefined ? left : combine(left, pending.operator, pending.operand);
}
