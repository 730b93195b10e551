import { command } from "@receipts/command-line/command-table.ts";
import { printLine } from "@receipts/command-line/terminal.ts";
import project from "../package.json" with { type: "json" };
import { runAsScript } from "./common/run-command.ts";
import { extensionFileName, packExtension } from "./pack/vscode-extension.ts";
import { writeArchive } from "./pack/write-archive.ts";

await runAsScript(
  command({
    name: "vscode",
    description:
      "Builds build/packages/bosatsu.vsix, a VS Code extension that includes the language server, and a copy named bosatsu-VERSION.vsix.",
    notes: `Install it with: code --install-extension build/packages/${extensionFileName}

Exit codes: 0 on success, non-zero on failure.`,
    run: pack,
  }),
);

async function pack(): Promise<number> {
  const file = await writeArchive(extensionFileName, project.version, await packExtension());
  printLine(`${file}. Install it with: code --install-extension ${file}`);
  return 0;
}
