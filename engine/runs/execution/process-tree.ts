import { spawnSync } from "node:child_process";

/**
 * Lists a running process and all below it, including those that have left its group, as `timeout` does. Without `ps`,
 * lists only the process.
 */
export function listProcessTree(pid: number): readonly number[] {
  const { stdout } = spawnSync("/bin/ps", ["-A", "-o", "pid=", "-o", "ppid="], {
    encoding: "utf8",
  });
  const rows = (stdout ?? "").matchAll(/(\d+) +(\d+)/g);
  const children = Map.groupBy(rows, ([, , parent]) => Number(parent));
  const tree = new Set([pid]);
  for (const parent of tree) {
    for (const [, child] of children.get(parent) ?? []) tree.add(Number(child));
  }
  return [...tree];
}
