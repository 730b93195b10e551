import { execFileSync } from "node:child_process";

/** Bundles a command as its npm package does, and returns the path of the script. */
export async function bundleCommand(name: "yichus" | "evenly"): Promise<string> {
  // A static import would make the bundler an input of the recorded run, which loads all admission benchmarks.
  const { bundlePrograms } = await import("../../scripts/programs/bundle-cache.ts");
  const bundle = (await bundlePrograms([name])).get(name);
  if (bundle === undefined) throw new Error(`there is no bundle of ${name}`);
  return bundle;
}

/** Runs a program, and returns its standard output. Throws if it fails. */
export function runProgram([program = "", ...args]: readonly string[], cwd?: string): string {
  return execFileSync(program, args, { cwd, encoding: "utf8", stdio: "pipe", maxBuffer: Infinity });
}
