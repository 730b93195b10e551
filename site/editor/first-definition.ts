/** Matches the start of a top-level function, type or value, with the comment lines directly above it. */
const definitionPattern = /^(?:#.*\n)*(?:(?:def|struct|enum|external) |[a-z_]\w* *[:=])/m;

/** Returns the offset of a Bosatsu file's first definition, which follows its package line, imports and exports. */
export function findFirstDefinition(text: string): number {
  return Math.max(0, text.search(definitionPattern));
}
