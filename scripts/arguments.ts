import { type ParseArgsConfig, parseArgs } from "node:util";
import { complain } from "@receipts/command-line/terminal.ts";

/**
 * Returns the arguments of the npm script of this name. Ends the process with one sentence and status 2 when the
 * script does not take them.
 */
export function readArguments<const Config extends ParseArgsConfig>(
  script: string,
  config: Config,
): ReturnType<typeof parseArgs<Config>> {
  try {
    return parseArgs(config);
  } catch (error) {
    const isUsers =
      error instanceof Error && "code" in error && /^ERR_PARSE_ARGS_/.test(`${error.code}`);
    if (!isUsers) throw error;
    // Node's further sentences are advice for programs that take any word.
    const [fault] = error.message.split(/\.(?:\s|$)/);
    complain(`${script}: ${fault}. Run \`npm run ${script} -- --help\` for usage.`);
    return process.exit(2);
  }
}
