import { execFile, spawn } from "node:child_process";
import { cpSync, mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { pathToFileURL } from "node:url";
import { promisify } from "node:util";
import {
  createProtocolConnection,
  type PublishDiagnosticsParams,
  StreamMessageReader,
  StreamMessageWriter,
} from "vscode-languageserver/node";
import { type BenchmarkDefinition, type Measurements, pairSamples } from "../harness/definition.ts";
import { timeAlternatingWallClock } from "../harness/timing.ts";

const main = path.join(import.meta.dirname, "../../solver/main.ts");
const demo = path.join(import.meta.dirname, "../../content/demos/admission");
const file = "ledger.bosatsu";

/** Measures how soon an editor shows a diagnostic in a program of four files. */
export const editorBenchmark: BenchmarkDefinition = {
  name: "typing",
  figures: [
    {
      id: "language/mistake-shown",
      title: {
        en: "editor latency from keystroke to diagnostic",
        ja: "最後のキー入力からエディターに間違いが出るまで",
      },
      unit: "ms",
      better: "less",
      reference: { en: "`yichus check` on the same files", ja: "同じファイルの `yichus check`" },
      target: { of: "value", limit: 100 },
    },
  ],
  async measure(rounds): Promise<Measurements> {
    const directory = mkdtempSync(path.join(tmpdir(), "typing-"));
    cpSync(demo, directory, { recursive: true });
    const editor = await openEditor(directory);
    try {
      const text = readFileSync(path.join(directory, file), "utf8");
      const brokenText = text.replace(".sub(amount)", ".sub(amuont)");
      // Warm up, because the first requests run cold code.
      for (let edit = 0; edit < 10; edit += 1)
        await editor.type(edit % 2 === 0 ? brokenText : text);
      let isBroken = false;
      const type = () => {
        isBroken = !isBroken;
        return editor.type(isBroken ? brokenText : text);
      };
      const sources = ["ledger.bosatsu", "ledger.spec.bosatsu", "ledger_handlers.bosatsu"];
      const check = () =>
        promisify(execFile)(process.execPath, [main, "check", ...sources], { cwd: demo });
      const [editTimes, checkTimes] = await timeAlternatingWallClock([type, check], rounds);
      return { figures: { "language/mistake-shown": pairSamples(editTimes, checkTimes) } };
    } finally {
      editor.close();
      rmSync(directory, { recursive: true });
    }
  },
};

/** Opens one file in `yichus lsp` as an editor would, and listens for its diagnostics. */
async function openEditor(directory: string) {
  const server = spawn(process.execPath, [main, "lsp"], { stdio: ["pipe", "pipe", "inherit"] });
  const connection = createProtocolConnection(
    new StreamMessageReader(server.stdout),
    new StreamMessageWriter(server.stdin),
  );
  const uri = pathToFileURL(path.join(directory, file)).href;
  let onDiagnostics: () => void = () => undefined;
  connection.onNotification("textDocument/publishDiagnostics", (it: PublishDiagnosticsParams) => {
    if (it.uri === uri) onDiagnostics();
  });
  connection.onRequest("client/registerCapability", () => null);
  connection.listen();
  const rootUri = pathToFileURL(directory).href;
  await connection.sendRequest("initialize", { processId: process.pid, rootUri, capabilities: {} });
  await connection.sendNotification("initialized", {});
  const text = readFileSync(path.join(directory, file), "utf8");
  const textDocument = { uri, languageId: "bosatsu", version: 1, text };
  const waitForDiagnostics = () => new Promise<void>((resolve) => (onDiagnostics = resolve));
  const opened = waitForDiagnostics();
  await connection.sendNotification("textDocument/didOpen", { textDocument });
  await opened;
  return {
    /** Changes the text, and waits for its diagnostics. */
    type: async (changed: string) => {
      const diagnosed = waitForDiagnostics();
      await connection.sendNotification("textDocument/didChange", {
        textDocument: { uri, version: 2 },
        contentChanges: [{ text: changed }],
      });
      await diagnosed;
    },
    close: () => {
      connection.dispose();
      server.kill();
    },
  };
}
