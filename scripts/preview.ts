import { command } from "@receipts/command-line/command-table.ts";
import { printLine } from "@receipts/command-line/terminal.ts";
import { runAsScript } from "./common/run-command.ts";
import { startPreview } from "./pages/preview.ts";

await runAsScript(
  command({
    name: "preview",
    description: "Serves the built site in dist/ until you press Ctrl-C.",
    flags: {
      port: {
        valueName: "n",
        description: "the port to listen on",
        range: [1, 65_535],
        default: 4321,
      },
      host: { description: "also accept connections from other machines" },
    },
    run: async ({ port, host }) => {
      printLine(`Serving dist/ at ${(await startPreview("dist", { port, host })).url}`);
      return new Promise<number>(() => {});
    },
  }),
);
