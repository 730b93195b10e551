import { spawnSync } from "node:child_process";

/** Returns whether bubblewrap can create a network namespace here, as `yichus race` needs for an application. */
export function canSandbox(): boolean {
  const args = ["--dev-bind", "/", "/", "--dev", "/dev", "--unshare-net", "--unshare-ipc", "true"];
  return spawnSync("bwrap", args).status === 0;
}
