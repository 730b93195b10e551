import { type FileUse, normalized } from "./files.ts";
import { memoryFiles, type NamedText } from "./memory-files.ts";
import { filesOf, runCommand, type Surroundings, unwritable } from "./run-command.ts";
import type { Program } from "./table.ts";
import { CannotRun, type World } from "./world.ts";

/** A command line, and the files of the folder that it is run in. */
export type CommandRequest = {
  /** Without the program's name: `["admit", "ledger.bosatsu", …]`. */
  readonly args: readonly string[];
  readonly files: readonly NamedText[];
};

/** The exit status and the output of a command. */
export type Finished = {
  readonly exitCode: number;
  readonly stdout: string;
  readonly stderr: string;
  /** The files that were written. */
  readonly files: readonly NamedText[];
};

/** Runs a command over files in memory, for pages and tests. Throws on an internal error. */
export async function runOverFiles<More extends object>(
  program: Program<More>,
  { args, files }: CommandRequest,
  more: More & Partial<Pick<World, "progress" | "streams" | "watched">>,
): Promise<Finished> {
  const said = { stdout: [""], stderr: [""] };
  const written = new Map<string, string>();
  const decoders = { stdout: new TextDecoder(), stderr: new TextDecoder() };
  const claim: Surroundings<object>["claim"] = (use) => {
    refuseClashes(use);
    return (outputs) => {
      for (const { path, pieces } of filesOf(outputs)) written.set(path, [...pieces].join(""));
    };
  };
  const exitCode = await runCommand(program, args, {
    world: {
      files: memoryFiles(files),
      out: (text) => said.stdout.push(text),
      error: (text) => said.stderr.push(text),
      progress: () => undefined,
      streams: {
        write: (stream, octets) =>
          said[stream].push(decoders[stream].decode(octets, { stream: true })),
        read: () => new Uint8Array(0),
      },
      ...more,
    },
    claim,
  });
  return {
    exitCode,
    stdout: said.stdout.join(""),
    stderr: said.stderr.join(""),
    files: [...written].map(([name, text]) => ({ name, text })),
  };
}

/** Throws `CannotRun` when an output would overwrite an input or another output. */
function refuseClashes({ reads, writes }: FileUse): void {
  const taken = new Set(reads.map(normalized));
  for (const path of writes) {
    const place = normalized(path);
    if (taken.has(place)) {
      const why = "it is an input or another output; choose a different output path";
      throw new CannotRun(unwritable({ path, why }));
    }
    taken.add(place);
  }
}
