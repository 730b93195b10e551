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
import { type Found, type Part, paired } from "../harness/part.ts";
import { inTurnsByClock } from "../harness/timing.ts";

const main = path.join(import.meta.dirname, "../../solver/main.ts");
const demo = path.join(import.meta.dirname, "../../content/demos/admission");
const file = "ledger.bosatsu";

/** How soon an editor shows a mistake in a program of four files. */
export const typingPart: Part = {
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
  async measure(rounds): Promise<Found> {
    const folder = mkdtempSync(path.join(tmpdir(), "typing-"));
    cpSync(demo, folder, { recursive: true });
    const editor = await openEditor(folder);
    try {
      const text = readFileSync(path.join(folder, file), "utf8");
      const wrong = text.replace(".sub(amount)", ".sub(amuont)");
      // The first questions are answered by code that has not run yet.
      for (let turn = 0; turn < 10; turn += 1) await editor.type(turn % 2 === 0 ? wrong : text);
      let isWrong = false;
      const type = () => {
        isWrong = !isWrong;
        return editor.type(isWrong ? wrong : text);
      };
      const sources = ["ledger.bosatsu", "ledger.spec.bosatsu", "ledger_handlers.bosatsu"];
      const check = () =>
        promisify(execFile)(process.execPath, [main, "check", ...sources], { cwd: demo });
      const [typed, checked] = await inTurnsByClock([type, check], rounds);
      return { figures: { "language/mistake-shown": paired(typed, checked) } };
    } finally {
      editor.close();
      rmSync(folder, { recursive: true });
    }
  },
};

/** Opens one file in `yichus lsp` as an editor would, and listens for its diagnostics. */
async function openEditor(folder: string) {
  const server = spawn(process.execPath, [main, "lsp"], { stdio: ["pipe", "pipe", "inherit"] });
  const connection = createProtocolConnection(
    new StreamMessageReader(server.stdout),
    new StreamMessageWriter(server.stdin),
  );
  const uri = pathToFileURL(path.join(folder, file)).href;
  let hear: () => void = () => undefined;
  connection.onNotification("textDocument/publishDiagnostics", (it: PublishDiagnosticsParams) => {
    if (it.uri === uri) hear();
  });
  connection.onRequest("client/registerCapability", () => null);
  connection.listen();
  const rootUri = pathToFileURL(folder).href;
  await connection.sendRequest("initialize", { processId: process.pid, rootUri, capabilities: {} });
  await connection.sendNotification("initialized", {});
  const text = readFileSync(path.join(folder, file), "utf8");
  const textDocument = { uri, languageId: "bosatsu", version: 1, text };
  const told = () => new Promise<void>((resolve) => (hear = resolve));
  const opened = told();
  await connection.sendNotification("textDocument/didOpen", { textDocument });
  await opened;
  return {
    /** Changes the text, and waits until its problems are told. */
    type: async (changed: string) => {
      const shown = told();
      await connection.sendNotification("textDocument/didChange", {
        textDocument: { uri, version: 2 },
        contentChanges: [{ text: changed }],
      });
      await shown;
    },
    close: () => {
      connection.dispose();
      server.kill();
    },
  };
}
