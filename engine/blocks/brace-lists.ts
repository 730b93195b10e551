/** An escape, a formula or a paragraph of imports and exports, whose braces are no expressions. */
const otherBraces =
  /\\.|\$\$.*?\$\$|\$(?!\s)(?:\\.|[^$\\\n])+(?<!\s)\$(?!\d)|^(?:import|export)\s(?:(?!\n\s*\n\S).)*/gms;

/** Returns the offset of each list such as `{2, 4, 6}` in prose. To MDX, its commas are JavaScript's comma operator. */
export function findBraceLists(prose: string): readonly number[] {
  const text = prose.replaceAll(otherBraces, (part) => " ".repeat(part.length));
  const lists: number[] = [];
  let [depth, start] = [0, 0];
  for (const { 0: brace, index } of text.matchAll(/[{}]/g)) {
    if (depth === 0) start = index;
    if (depth === 1 && brace === "}" && isList(text.slice(start + 1, index))) lists.push(start);
    depth = Math.max(0, depth + (brace === "{" ? 1 : -1));
  }
  return lists;
}

/** Returns whether an expression has a comma outside its strings, elements and brackets. */
function isList(expression: string): boolean {
  let depth = 0;
  for (const character of expression.replaceAll(/"[^"]*"|'[^']*'|<.*>/gs, "")) {
    if (character === "," && depth === 0) return true;
    depth += Number("([{".includes(character)) - Number(")]}".includes(character));
  }
  return false;
}
