import { readFileSync } from "node:fs";
import path from "node:path";
import { expect, test } from "vitest";
import { hasExited, listChildren, listInstallations, startServer } from "./postgres.ts";

test("a killed server leaves no process and can be restarted immediately", async () => {
  const [installation] = await listInstallations();
  if (installation === undefined) throw new Error("this machine has no PostgreSQL");
  const server = await startServer(installation);
  try {
    for (let round = 0; round < 5; round += 1) {
      const file = readFileSync(path.join(server.directory, "data", "postmaster.pid"), "utf8");
      const pid = Number(file.split("\n")[0]);
      const children = listChildren(pid);
      expect(children.length).toBeGreaterThan(3);
      await server.kill();
      expect([pid, ...children].filter((each) => !hasExited(each))).toEqual([]);
      await server.restart();
    }
  } finally {
    await server.stop();
  }
});
