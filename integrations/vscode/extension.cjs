const path = require("node:path");
const { LanguageClient, TransportKind } = require("vscode-languageclient/node");

// The extension's entry point: starts the bundled `yichus lsp` on the editor's own Node.

/** @type {import("vscode-languageclient/node").LanguageClient | undefined} */
let client;

exports.activate = () => {
  const module = path.join(__dirname, "yichus.mjs");
  const server = { module, args: ["lsp"], transport: TransportKind.stdio };
  client = new LanguageClient("bosatsu", "Bosatsu", server, {
    documentSelector: [{ scheme: "file", language: "bosatsu" }],
  });
  return client.start();
};

exports.deactivate = () => client?.stop();
