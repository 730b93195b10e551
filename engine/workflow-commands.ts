// Messages quote the output of runs, and a GitHub Actions runner obeys the commands that it finds in a log.

/**
 * In a workflow, escapes both forms of a command: `::name::` at the start of a line, and `##[name]` anywhere. A JSON
 * document keeps its value.
 */
export function escapeWorkflowCommands(text: string): string {
  if (process.env["GITHUB_ACTIONS"] !== "true") return text;
  // The runner counts U+0085 as white space, unlike JavaScript.
  return text
    .replaceAll(/(^|[\r\n])((?:[^\S\r\n]|\u0085)*)::/g, "$1$2\\::")
    .replaceAll("##[", "##\\u005b");
}
