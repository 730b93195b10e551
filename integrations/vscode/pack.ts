import { mkdir, writeFile } from "node:fs/promises";
import path from "node:path";
import { printLine } from "@receipts/command-line/terminal.ts";
import { readArguments } from "../../scripts/arguments.ts";
import { inRoot } from "../../scripts/paths.ts";
import { packExtension } from "./archive.ts";
import self from "./package.json" with { type: "json" };

const usage = `npm run vscode

Builds build/packages/bosatsu-VERSION.vsix, a VS Code extension that includes the language server.
Install it with: code --install-extension build/packages/bosatsu-${self.version}.vsix

Exit codes: 0 on success, non-zero on failure.`;

const { values } = readArguments("vscode", {
  options: { help: { type: "boolean", short: "h", default: false } },
});
if (values.help) printLine(usage);
else await pack();

async function pack(): Promise<void> {
  const target = inRoot("build", "packages");
  await mkdir(target, { recursive: true });
  const file = path.join(target, `${self.name}-${self.version}.vsix`);
  await writeFile(file, await packExtension());
  printLine(
    `${path.relative(inRoot(), file)}. Install it with: code --install-extension ${path.relative(inRoot(), file)}`,
  );
}
