/** Returns the Node option that sends a process `signal` just before it renames something to `file`, a real path. */
export function signalBeforeRename(signal: NodeJS.Signals, file: string): string {
  const source = `
    import fs from "node:fs";
    import { syncBuiltinESMExports } from "node:module";
    const { renameSync } = fs;
    fs.renameSync = (from, to) => {
      if (to === ${JSON.stringify(file)}) process.kill(process.pid, "${signal}");
      renameSync(from, to);
    };
    syncBuiltinESMExports();`;
  return `--import=data:text/javascript,${encodeURIComponent(source)}`;
}
