import { spawnSync } from "node:child_process";
import { globSync, readFileSync } from "node:fs";
import path from "node:path";
import { expect, test } from "vitest";
import { signalBeforeRename } from "../../tests/support/signal-before-rename.ts";
import { runReceipts } from "../command-line.testing.ts";
import { acceptWith, git, newRepository } from "../git/repository.testing.ts";
import { inRoot, root } from "../project.ts";
import { write } from "../runs/discovery/project.testing.ts";
import { waitForLockRemoval } from "./files.testing.ts";

const program = path.join(import.meta.dirname, "../receipts.mjs");

const listStaff = (count: number) =>
  `name,email\n${Array.from({ length: count }, (_, at) => `Person${at} Example,p${at}@example.com\n`).join("")}`;

test("a killed accept leaves no private rows that git would commit, and the next one deletes them", async () => {
  newRepository({ ".gitignore": "staff.csv\nclean.csv\n", "staff.csv": listStaff(50) });
  await runReceipts(root, ["add", "clean", "--", "sh", "-c", "sed 2d staff.csv >clean.csv"]);
  await acceptWith();
  write("staff.csv", listStaff(60));
  const args = [signalBeforeRename("SIGKILL", inRoot("clean.csv")), program, "accept"];
  const env = { ...process.env, CI: undefined, GITHUB_ACTIONS: undefined };
  expect(spawnSync(process.execPath, args, { cwd: root, env }).signal).toBe("SIGKILL");
  await waitForLockRemoval(root);

  const hasRows = (name: string) => readFileSync(inRoot(name), "utf8").includes("p11@example.com");
  expect(globSync(".unfinished-*/*", { cwd: root }).some(hasRows)).toBe(true);
  const committable = git("ls-files", "--cached", "--others", "--exclude-standard");
  expect(committable.trim().split("\n").filter(hasRows)).toEqual([]);

  await acceptWith();
  expect(globSync(".unfinished-*", { cwd: root })).toEqual([]);
});
