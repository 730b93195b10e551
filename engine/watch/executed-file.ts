import path from "node:path";
import type { Run } from "@receipts/formats/engine/manifest.ts";

/**
 * The programs whose first argument is a script, each with the options that are known to take no further argument.
 * After any other option, a file may be data, as in `python -m json.tool events.json`.
 */
const interpreters = [
  // node --no-warnings --stack-size=2000 count.mjs
  { name: /^(?:node|tsx)$/, option: /^--(?:no-[\w-]+$|(?!eval=|print=|run=)[\w-]+=)/ },
  // python3.12 -uB count.py
  { name: /^(?:python|pypy)[\d.]*$/, option: /^-[BEIOSqsu]+$/ },
  // bash -eu count.sh
  { name: /^(?:ba|da|z)?sh$/, option: /^-[eux]+$/ },
  // Rscript --vanilla count.R
  { name: /^Rscript$/, option: /^--vanilla$/ },
  // julia --project=. count.jl
  { name: /^julia$/, option: /^--project(?:=|$)/ },
  // perl -w count.pl
  { name: /^(?:perl|ruby|php|lua)[\d.]*$/, option: /^-w$/ },
];

/**
 * Returns the path in the project of the file that a command executes: its interpreter's script, or else the program
 * itself. `node count.mjs events.txt` gives `count.mjs`, and `cat events.txt` gives undefined.
 */
export function findExecutedFile({
  command: [program = "", ...args],
  directory = "",
}: Pick<Run, "command" | "directory">): string | undefined {
  const interpreter = interpreters.find(({ name }) => name.test(path.basename(program)));
  if (interpreter === undefined)
    return program.includes("/") ? path.join(directory, program) : undefined;
  const script = args.find((arg) => !interpreter.option.test(arg));
  return script === undefined || script.startsWith("-") ? undefined : path.join(directory, script);
}
