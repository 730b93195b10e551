import { mkdir, writeFile } from "node:fs/promises";
import path from "node:path";
import { say } from "@receipts/command-line/terminal.ts";
import { readArguments } from "../../scripts/arguments.ts";
import { inRoot } from "../../scripts/paths.ts";
import { packExtension } from "./archive.ts";
import self from "./package.json" with { type: "json" };

const usage = `npm run vscode

Makes build/packages/bosatsu-VERSION.vsix, an extension for VS Code with the language server inside.
Install it with: code --install-extension build/packages/bosatsu-${self.version}.vsix

Exit status: 0 made; anything else, not.`;

const { values } = readArguments("vscode", {
  options: { help: { type: "boolean", short: "h", default: false } },
});
if (values.help) say(usage);
else await pack();

async function pack(): Promise<void> {
  const target = inRoot("build", "packages");
  await mkdir(target, { recursive: true });
  const file = path.join(target, `${self.name}-${self.version}.vsix`);
  await writeFile(file, await packExtension());
  say(
    `${path.relative(inRoot(), file)}. Install it with: code --install-extension ${path.relative(inRoot(), file)}`,
  );
}
