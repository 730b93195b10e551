/**
 * Breaks a command into lines that can be pasted into a shell. A line ends before each option and at
 * `columns` characters, not counting its backslash.
 */
export function commandLines(command: readonly string[], columns = 56): readonly string[] {
  const [program = "", ...words] = command.map(quoted);
  const lines = [program];
  for (const word of words) {
    const line = lines.at(-1) ?? "";
    const isOption = word.startsWith("-");
    const fits = line.length + 1 + word.length <= columns;
    if (isOption || !fits) lines.push(`  ${word}`);
    else lines[lines.length - 1] = `${line} ${word}`;
  }
  return lines.map((line, index) => (index === lines.length - 1 ? line : `${line} \\`));
}

/** Quotes a word if a POSIX shell would split or expand it. */
function quoted(word: string): string {
  return /^[\w@%+=:,./-]+$/.test(word) ? word : `'${word.replaceAll("'", "'\\''")}'`;
}
