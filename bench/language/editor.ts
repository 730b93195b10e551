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

const yichusMain = path.join(import.meta.dirname, "../../solver/main.ts");
const demoDirectory = path.join(import.meta.dirname, "../../content/demos/admission");
const editedFile = "ledger.bosatsu";

/** Measures how soon after an edit the language server reports a diagnostic, in a program of four files. */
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
    cpSync(demoDirectory, directory, { recursive: true });
    const editor = await openEditor(directory);
    try {
      const text = readFileSync(path.join(directory, editedFile), "utf8");
      const brokenText = text.replace(".sub(amount)", ".sub(amuont)");
      // Warm up, because the first requests run cold code.
      for (let edit = 0; edit < 10; edit += 1)
        await editor.setText(edit % 2 === 0 ? brokenText : text);
      let isBroken = false;
      const toggleTypo = () => {
        isBroken = !isBroken;
        return editor.setText(isBroken ? brokenText : text);
      };
      const sources = ["ledger.bosatsu", "ledger.spec.bosatsu", "ledger_handlers.bosatsu"];
      const runCheckCommand = () =>
        promisify(execFile)(process.execPath, [yichusMain, "check", ...sources], {
          cwd: demoDirectory,
        });
      const [editTimes, checkTimes] = await timeAlternatingWallClock(
        [toggleTypo, runCheckCommand],
        rounds,
      );
      return { figures: { "language/mistake-shown": pairSamples(editTimes, checkTimes) } };
    } finally {
      editor.close();
      rmSync(directory, { recursive: true });
    }
  },
};

/** Opens one file in `yichus lsp` as an editor would, and listens for its diagnostics. */
async function openEditor(directory: string) {
  const server = spawn(process.execPath, [yichusMain, "lsp"], {
    stdio: ["pipe", "pipe", "inherit"],
  });
  const connection = createProtocolConnection(
    new StreamMessageReader(server.stdout),
    new StreamMessageWriter(server.stdin),
  );
  const uri = pathToFileURL(path.join(directory, editedFile)).href;
  let onDiagnostics: () => void = () => undefined;
  connection.onNotification(
    "textDocument/publishDiagnostics",
    (params: PublishDiagnosticsParams) => {
      if (params.uri === uri) onDiagnostics();
    },
  );
  connection.onRequest("client/registerCapability", () => null);
  connection.listen();
  const rootUri = pathToFileURL(directory).href;
  await connection.sendRequest("initialize", { processId: process.pid, rootUri, capabilities: {} });
  await connection.sendNotification("initialized", {});
  const text = readFileSync(path.join(directory, editedFile), "utf8");
  const textDocument = { uri, languageId: "bosatsu", version: 1, text };
  const waitForDiagnostics = () => new Promise<void>((resolve) => (onDiagnostics = resolve));
  const initialDiagnostics = waitForDiagnostics();
  await connection.sendNotification("textDocument/didOpen", { textDocument });
  await initialDiagnostics;
  return {
    /** Changes the text, and waits for its diagnostics. */
    setText: async (newText: string) => {
      const diagnosticsReceived = waitForDiagnostics();
      await connection.sendNotification("textDocument/didChange", {
        textDocument: { uri, version: 2 },
        contentChanges: [{ text: newText }],
      });
      await diagnosticsReceived;
    },
    close: () => {
      connection.dispose();
      server.kill();
    },
  };
}
