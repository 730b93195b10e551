import { type SpawnOptions, spawnSync } from "node:child_process";

const reportPeak =
  "data:text/javascript,process.on('exit',()=>console.log(process.resourceUsage().maxRSS))";

/**
 * Runs Node with these arguments in a new process, and returns its peak resident memory in megabytes. Throws if it
 * ends with another exit code.
 */
export function measurePeakMemory(
  args: readonly string[],
  {
    exitCode = 0,
    ...options
  }: Pick<SpawnOptions, "cwd" | "env"> & { readonly exitCode?: number } = {},
): number {
  // On Linux, a process's peak starts at the size of the process that forked it, so a small shell stands in between.
  const { status, stdout, stderr } = spawnSync(
    "sh",
    ["-c", '"$@"; exit $?', "sh", process.execPath, `--import=${reportPeak}`, ...args],
    { ...options, encoding: "utf8" },
  );
  if (status !== exitCode) throw new Error(`${args.join(" ")} ended with ${status}: ${stderr}`);
  return (Number(stdout.trimEnd().split("\n").at(-1)) * 1024) / 1e6;
}
