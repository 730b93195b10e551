import { readFile, rm, writeFile } from "node:fs/promises";
import { join } from "node:path";
import type { Adapter, AdapterReport } from "../adapter.ts";
import { toShownRoute } from "../routes.ts";
import { getAdapterFile } from "./adapter-file.ts";

export const nodeAdapter: Adapter = {
  projectFile: "package.json",
  supportedTests:
    "tests that use supertest or Fastify's inject, or start the application on a free port",
  advice:
    "--adapter node needs tests that send HTTP requests or use Fastify's inject. If the command sets NODE_OPTIONS, include $NODE_OPTIONS in the value.",
  open: async ({ host, database }) => {
    const log = join(host, `${database}.adapter`);
    await writeFile(log, "", { mode: 0o600 });
    const toEnv = (file: string, nodeOptions = process.env["NODE_OPTIONS"] ?? "") => ({
      NODE_OPTIONS: `--require ${JSON.stringify(getAdapterFile(file))} ${nodeOptions}`,
      YICHUS_ADAPTER_LOG: log,
    });
    return {
      env: toEnv("node.cjs"),
      getServerEnv: (values) => toEnv("node-routes.cjs", values.get("NODE_OPTIONS")),
      finish: async () => {
        const text = await readFile(log, "utf8");
        await rm(log);
        return parseLog(text);
      },
    };
  },
};

/** Parses the lines `mock FILE`, `unserved METHOD ROUTE` and `bypass METHOD PATH` that `node.cjs` writes. */
function parseLog(text: string): AdapterReport {
  const read = (kind: string) =>
    text.split("\n").flatMap((line) => (line.startsWith(kind) ? line.slice(kind.length) : []));
  const format = (values: readonly string[]) => [...new Set(values)].sort().join(", ");
  const [mocks, bypasses] = [read("mock "), read("bypass ").map((label) => toShownRoute(label))];
  const unserved = read("unserved ");
  const notes = [
    unserved.length > 0 &&
      `These routes were not raced, because a test defines them and the scanned server does not: ${format(unserved)}.`,
    mocks.length > 0 &&
      `Requests to the mock servers created in these files were not scanned: ${format(mocks)}.`,
    bypasses.length > 0 &&
      `Not reproduced, because a server that looked like a mock used the database: ${format(bypasses)}. Create that server outside the test files.`,
  ].filter((note) => note !== false);
  return { notes, hasBypass: bypasses.length > 0 };
}
