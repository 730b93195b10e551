import type { CommandProtocol } from "./command-protocol.ts";
import { runCommand } from "./run-command.ts";
import { serveCalls } from "./serve.ts";

// Runs the same solver as the command line, in a browser worker.

serveCalls<CommandProtocol>(runCommand);
