import { spawnSync } from "node:child_process";
import { createReadStream, existsSync } from "node:fs";
import { createInterface } from "node:readline";
import { findProgram } from "../../programs/program.ts";
import { createTraceParser, type Trace } from "./parse-trace.ts";

// A question mark skips a call that the architecture lacks.
const calls = "%file,getdents64,?getdents,fchdir,connect,clone,?clone3,?fork,?vfork";
// The log must show the end of each process, which it omits for the signals that it does not show.
const signals = "!SIGCHLD,SIGURG";
const options = [
  "-f",
  "-y",
  "-q",
  "-s0",
  "--seccomp-bpf",
  `-esignal=${signals}`,
  `-etrace=${calls}`,
];

const probeSecondsMax = 20;
const works = new Map<string, boolean>();

/** Returns the path of `strace` if it is installed and not turned off. It may still be unable to trace. */
export function findInstalledTracer(): string | undefined {
  const program = process.env["RECEIPTS_TRACE"] === "0" ? undefined : findProgram("strace");
  return program?.kind === "executable" ? program.file : undefined;
}

/** Returns the path of `strace` if it can trace here. A container may forbid that. */
export function findWorkingTracer(): string | undefined {
  const file = findInstalledTracer();
  if (file === undefined) return undefined;
  if (!works.has(file)) {
    const { status } = spawnSync(file, [...options, "-o/dev/null", "/bin/sh", "-c", ":"], {
      stdio: "ignore",
      timeout: probeSecondsMax * 1000,
    });
    works.set(file, status === 0);
  }
  return works.get(file) ? file : undefined;
}

/** Returns the arguments to put before a command, so that its file accesses are logged. */
export function getTracerCommand(tracer: string, log: string): readonly string[] {
  return [tracer, ...options, "-o", log, "--"];
}

/** Reads the log of a command that started in `directory`. Returns undefined if the tracer wrote none. */
export async function readTrace(log: string, directory: string): Promise<Trace | undefined> {
  if (!existsSync(log)) return undefined;
  const parser = createTraceParser(directory);
  for await (const line of createInterface(createReadStream(log, "latin1"))) parser.add(line);
  const trace = parser.finish();
  return trace.paths.size === 0 ? undefined : trace;
}
