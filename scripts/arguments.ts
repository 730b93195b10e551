import { type ParseArgsConfig, parseArgs } from "node:util";
import { printError } from "@receipts/command-line/terminal.ts";

/**
 * Parses the arguments of the named npm script. If they are invalid, prints a one-sentence error and exits with code
 * 2.
 */
export function readArguments<const Config extends ParseArgsConfig>(
  script: string,
  config: Config,
): ReturnType<typeof parseArgs<Config>> {
  try {
    return parseArgs(config);
  } catch (error) {
    const isUsageError =
      error instanceof Error && "code" in error && /^ERR_PARSE_ARGS_/.test(`${error.code}`);
    if (!isUsageError) throw error;
    // The rest of Node's message is advice for programs that accept arbitrary positionals.
    const [message] = error.message.split(/\.(?:\s|$)/);
    printError(`${script}: ${message}. Run \`npm run ${script} -- --help\` for usage.`);
    return process.exit(2);
  }
}
