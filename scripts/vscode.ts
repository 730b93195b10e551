import { mkdir, writeFile } from "node:fs/promises";
import path from "node:path";
import { command } from "@receipts/command-line/command-table.ts";
import { printLine } from "@receipts/command-line/terminal.ts";
import { inRoot } from "./common/paths.ts";
import { runAsScript } from "./common/run-command.ts";
import { extensionFileName, packExtension } from "./pack/vscode-extension.ts";

await runAsScript(
  command({
    name: "vscode",
    description:
      "Builds build/packages/bosatsu-VERSION.vsix, a VS Code extension that includes the language server.",
    notes: `Install it with: code --install-extension build/packages/${extensionFileName}

Exit codes: 0 on success, non-zero on failure.`,
    run: pack,
  }),
);

async function pack(): Promise<number> {
  const outputDirectory = inRoot("build", "packages");
  await mkdir(outputDirectory, { recursive: true });
  const file = path.join(outputDirectory, extensionFileName);
  await writeFile(file, await packExtension());
  printLine(
    `${path.relative(inRoot(), file)}. Install it with: code --install-extension ${path.relative(inRoot(), file)}`,
  );
  return 0;
}
