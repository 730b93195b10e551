/** Lines of PL/pgSQL. An item with line breaks may hold the user's SQL, whose strings must not change, so only its start is indented. */
export type Lines = readonly string[];

/** The SQLSTATEs with which the loop undoes an operation: it seems not to fit, or only `commitBatch` can tell. */
export const loopStates = { misfit: "YI002", doubt: "YI003" } as const;

export function indent(lines: Lines): Lines {
  return lines.map((line) => `  ${line}`);
}

export function formatIf(condition: string, body: Lines, otherwise: Lines = []): Lines {
  const elseLines = otherwise.length === 0 ? [] : ["else", ...indent(otherwise)];
  return [`if ${condition} then`, ...indent(body), ...elseLines, "end if;"];
}

/** Returns the statement that runs `first` and undoes the operation, if the condition holds. */
export function undoIf(
  condition: string,
  state: keyof typeof loopStates,
  first: Lines = [],
): Lines {
  return formatIf(condition, [...first, `raise sqlstate '${loopStates[state]}';`]);
}
