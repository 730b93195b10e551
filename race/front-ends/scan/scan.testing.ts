import { join } from "node:path";

/** Returns the command that runs a program in `fixture/`. */
export function runFixture(name: string): string {
  return `'${process.execPath}' '${join(import.meta.dirname, "fixture", name)}'`;
}

/** Lists the verdict and the requests of each race in the output of a scan. */
export function listRaces(out: string): string[] {
  const lines = [...out.matchAll(/^(\w[\w ]*?) +(#.*), \d+ runs?$/gm)];
  return lines.map(([, verdict, requests]) => `${verdict} ${requests}`);
}
