import { readdirSync, readSync, statSync, writeSync } from "node:fs";
import { claimOutputs } from "@receipts/disk/outputs.ts";
import { readOctets, readUtf8 } from "@receipts/disk/read.ts";
import { whyNot } from "@receipts/disk/why.ts";
import type { WriteFault } from "@receipts/disk/write.ts";
import { filesOf, runCommand, type Surroundings, unwritable } from "./run-command.ts";
import type { Program } from "./table.ts";
import { CannotRun, type Files, type Streams, type World } from "./world.ts";

/**
 * Runs this process's command line and sets the exit status: the command's own, 2 when it could not
 * run, or 3 after an internal error.
 */
export async function runInShell<More extends object>(
  program: Program<More>,
  more: More,
): Promise<void> {
  // A reader such as `head` may close the pipe early. That is no error, and the command goes on.
  process.stdout.on("error", (error: NodeJS.ErrnoException) => {
    if (error.code === "EPIPE") return;
    process.stderr.write(`${program.name}: standard output cannot be written: ${error.code}.\n`);
    process.exit(2);
  });
  // Exceeding the file size limit raises a fatal signal. With a handler, only the write fails.
  process.on("SIGXFSZ", () => undefined);
  const terminal = thisTerminal();
  try {
    process.exitCode = await runCommand(program, process.argv.slice(2), {
      world: { files: thisDisk, streams: thisProcess, ...terminal, ...more },
      claim,
    });
  } catch (error) {
    const details = error instanceof Error ? (error.stack ?? error.message) : String(error);
    terminal.error(`${program.name}: internal error: ${details}\n`);
    process.exitCode = 3;
  }
  terminal.progress("");
}

/** Returns this process's output functions. Progress is one line, erased before any other output. */
function thisTerminal(): Pick<World, "out" | "error" | "progress" | "watched"> {
  const { stdout, stderr } = process;
  let shown = "";
  const progress = (text: string): void => {
    if (!stderr.isTTY || text === shown) return;
    stderr.write(`\r\u001b[K${text}`);
    shown = text;
  };
  const saying = (stream: NodeJS.WriteStream) => (text: string) => {
    progress("");
    stream.write(text);
  };
  const said = { out: saying(stdout), error: saying(stderr), progress };
  return stdout.isTTY ? { ...said, watched: () => performance.now() } : said;
}

const claim: Surroundings<object>["claim"] = (use) => {
  const outputs = claimOutputs(use);
  if (!outputs.ok) throw new CannotRun(unwritable(outputs.fault));
  return (files) => refuse(outputs.write(filesOf(files)));
};

function refuse(fault: WriteFault | undefined): void {
  if (fault !== undefined) throw new CannotRun(unwritable(fault));
}

const thisProcess: Streams = {
  write: (stream, octets) => {
    const file = stream === "stdout" ? 1 : 2;
    for (let at = 0; at < octets.length; ) at += writeSync(file, octets, at);
  },
  read: (max) => {
    const octets = new Uint8Array(max);
    return octets.subarray(0, readSync(0, octets));
  },
};

const thisDisk: Files = {
  kind: (path) => {
    try {
      return statSync(path).isDirectory() ? "folder" : "file";
    } catch {
      // An unreachable path counts as missing, such as one that leads through a file.
      return undefined;
    }
  },
  list: (folder) => {
    try {
      return readdirSync(folder, { withFileTypes: true }).map((entry) => {
        return { name: entry.name, kind: entry.isDirectory() ? "folder" : "file" };
      });
    } catch (error) {
      throw new CannotRun(`${folder}: cannot be read: ${whyNot(error)}.`);
    }
  },
  read: readUtf8,
  octets: readOctets,
};
