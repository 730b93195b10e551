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
  const [directory = ""] = readdirSync(editor.tempDirectory);
  expect(fileURLToPath(uri)).toContain(path.join(editor.tempDirectory, directory));
  return directory;
}

test.for([
  ["--clientProcessId=PID", (pid: string) => [`--clientProcessId=${pid}`]],
  ["--clientProcessId PID", (pid: string) => ["--clientProcessId", pid]],
] as const)(
  "with %s, the language server exits and removes its temporary files when the client process ends",
  async ([, buildArgs]) => {
    const client = spawn(process.execPath, ["-e", "process.stdin.resume()"]);
    onTestFinished(() => void client.kill());
    const editor = await startEditor(sources, {
      args: ["--stdio", ...buildArgs(String(client.pid))],
    });
    await jumpIntoLibrary(editor);
    client.kill();
    expect(await editor.exited).toBe(1);
    expect(readdirSync(editor.tempDirectory)).toEqual([]);
  },
);

test("each language server copies the Bosatsu library into its own private directory, and removes it on exit or SIGTERM", async () => {
  const [first, second] = await Promise.all([startEditor(sources), startEditor(sources)]);
  const directory = await jumpIntoLibrary(first);
  expect(await jumpIntoLibrary(second)).not.toBe(directory);
  expect(statSync(path.join(first.tempDirectory, directory)).mode & 0o777).toBe(0o700);
  await first.connection.sendRequest("shutdown");
  await first.connection.sendNotification("exit");
  second.server.kill("SIGTERM");
  expect(await Promise.all([first.exited, second.exited])).toEqual([0, "SIGTERM"]);
  await expect
    .poll(() => [first, second].flatMap(({ tempDirectory }) => readdirSync(tempDirectory)))
    .toEqual([]);
});

test("a name from the Bosatsu library cannot be renamed, even while a copy of the library source is open in the editor", async () => {
  const json = "package B\nfrom Bosatsu/Json import JNull\nexport x\n\nx = JNull\n";
  const editor = await startEditor({ "b.bosatsu": json });
  const { uri, range } = await editor.request<Location>("definition", ["b.bosatsu", 4, 5]);
  const copy = editor.toRelativePath(uri);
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
