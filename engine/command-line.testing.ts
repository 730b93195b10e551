import { runCommand } from "@receipts/command-line/run-command.ts";
import { vi } from "vitest";
import type { AddOptions } from "./add/requested-run.ts";
import { receipts } from "./command-line.ts";
import { add } from "./commands/add.ts";
import { openProject, root } from "./project.ts";

type AddArguments = AddOptions & { readonly id: string; readonly command: readonly string[] };

/** The test's own standard input is not meant for `add`. */
const commands = receipts.commands.map((entry) =>
  entry.name === "add"
    ? { ...entry, run: ({ id, command, ...options }: AddArguments) => add(id, command, options) }
    : entry,
) as typeof receipts.commands;

/** The variables with which a workflow changes what the commands do. */
const workflowVariables = [
  "CI",
  "GITHUB_ACTIONS",
  "GITHUB_EVENT_NAME",
  "GITHUB_TOKEN",
  "RECEIPTS_DEPLOY",
];

/** Runs a command line of `receipts` in the test's own process, as on an author's machine. */
export async function runReceipts(
  directory: string,
  args: readonly string[],
  variables: NodeJS.ProcessEnv = {},
) {
  const [previous, project, environment] = [process.cwd(), root, { ...process.env }];
  const text = { stdout: "", stderr: "" };
  const spies = (["stdout", "stderr"] as const).map((name) =>
    vi.spyOn(process[name], "write").mockImplementation((chunk) => {
      text[name] += String(chunk);
      return true;
    }),
  );
  for (const name of workflowVariables) delete process.env[name];
  Object.assign(process.env, variables);
  try {
    process.chdir(directory);
    openProject(process.cwd());
    const status = await runCommand({ ...receipts, commands }, args, {
      context: {
        out: (chunk) => process.stdout.write(chunk),
        error: (chunk) => process.stderr.write(chunk),
        progress: unused,
        files: { kind: unused, list: unused, read: unused, readBytes: unused },
        streams: { write: unused, read: unused },
      },
      prepareWriter: () => unused,
    });
    return { status, ...text, output: text.stdout + text.stderr };
  } finally {
    for (const spy of spies) spy.mockRestore();
    for (const name of Object.keys(variables)) delete process.env[name];
    Object.assign(process.env, environment);
    process.chdir(previous);
    openProject(project);
  }
}

function unused(): never {
  throw new Error("receipts used a part of the command context that its tests do not provide");
}
