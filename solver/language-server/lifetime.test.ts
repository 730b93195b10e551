import { spawn } from "node:child_process";
import { readdirSync, readFileSync, statSync } from "node:fs";
import path from "node:path";
import { fileURLToPath } from "node:url";
import { expect, onTestFinished, test } from "vitest";
import type { Location } from "vscode-languageserver/node";
import { type Editor, startEditor } from "./editor.testing.ts";

const sources = { "a.bosatsu": "package A\nexport x\n\nx = add(1, 2)\n" };

/** Goes to the definition of `add`, and returns the name of the directory that the server created. */
async function jumpIntoLibrary(editor: Editor): Promise<string> {
  const { uri } = await editor.request<Location>("definition", ["a.bosatsu", 3, 5]);
  const [directory = ""] = readdirSync(editor.temporary);
  expect(fileURLToPath(uri)).toContain(path.join(editor.temporary, directory));
  return directory;
}

test.for([
  ["--clientProcessId=PID", (pid: string) => [`--clientProcessId=${pid}`]],
  ["--clientProcessId PID", (pid: string) => ["--clientProcessId", pid]],
] as const)("with %s, the server exits and cleans up when that process ends", async ([, flag]) => {
  const client = spawn(process.execPath, ["-e", "process.stdin.resume()"]);
  onTestFinished(() => void client.kill());
  const editor = await startEditor(sources, { args: ["--stdio", ...flag(String(client.pid))] });
  await jumpIntoLibrary(editor);
  client.kill();
  expect(await editor.exited).toBe(1);
  expect(readdirSync(editor.temporary)).toEqual([]);
});

test("each server copies the library into its own private directory, and removes it on exit or SIGTERM", async () => {
  const [one, other] = await Promise.all([startEditor(sources), startEditor(sources)]);
  const directory = await jumpIntoLibrary(one);
  expect(await jumpIntoLibrary(other)).not.toBe(directory);
  expect(statSync(path.join(one.temporary, directory)).mode & 0o777).toBe(0o700);
  await one.connection.sendRequest("shutdown");
  await one.connection.sendNotification("exit");
  other.server.kill("SIGTERM");
  expect(await Promise.all([one.exited, other.exited])).toEqual([0, "SIGTERM"]);
  expect([one, other].flatMap(({ temporary }) => readdirSync(temporary))).toEqual([]);
});

test("a library name cannot be renamed while the library's copy is open", async () => {
  const json = "package B\nfrom Bosatsu/Json import JNull\nexport x\n\nx = JNull\n";
  const editor = await startEditor({ "b.bosatsu": json });
  const { uri, range } = await editor.request<Location>("definition", ["b.bosatsu", 4, 5]);
  const copy = editor.toName(uri);
  await editor.open(copy, readFileSync(new URL(uri), "utf8"));
  for (const cursor of [
    ["b.bosatsu", 4, 5],
    [copy, range.start.line, range.start.character],
  ] as const) {
    await expect(editor.request("rename", cursor, { newName: "JNothing" })).rejects.toThrow(
      /defined in this project/,
    );
  }
});
