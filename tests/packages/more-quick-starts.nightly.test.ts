import { spawn } from "node:child_process";
import { once } from "node:events";
import { readFileSync } from "node:fs";
import { expect, onTestFinished, test } from "vitest";
import { psql } from "../../scripts/install/test-programs.ts";
import { listInstallations, startServer } from "../../scripts/servers/postgres.ts";
import { checkQuickStart } from "./check-quick-start.ts";
import { parseCodeBlocks } from "./code-blocks.ts";
import { getPackage } from "./packed.ts";

// The `e2e` workflow also follows these guides on the oldest and the newest Node.

test.skipIf(!psql.isInstalled())(
  "the admit quick start works from the packed package and shows the real output in both languages",
  async () => {
    const [installation = expect.fail("This test needs PostgreSQL.")] = await listInstallations();
    const server = await startServer(installation);
    onTestFinished(server.stop);
    const [page, translation] = ["docs/admit/quick-start.md", "docs/ja/admit/quick-start.md"];
    checkQuickStart(await getPackage("yichus"), page, [translation], {
      variables: { DATABASE_URL: server.url() },
    });
  },
);

test.for(["inputs", "publishing"])(
  "docs/receipts/%s.md works from the packed package and shows the real output in both languages",
  async (name) =>
    checkQuickStart(await getPackage("receipts"), `docs/receipts/${name}.md`, [
      `docs/ja/receipts/${name}.md`,
    ]),
);

test("docs/receipts/markdown.md fills its markers from the quick start's run", async () => {
  const setup = parseCodeBlocks(readFileSync("docs/receipts/quick-start.md", "utf8")).filter(
    ({ section }) => section === "Install" || section === "Add a run",
  );
  // init-site.nightly.test.ts builds the Astro page.
  checkQuickStart(
    await getPackage("receipts"),
    "docs/receipts/markdown.md",
    ["docs/ja/receipts/markdown.md"],
    {
      selectBlocks: (blocks) => [...setup, ...blocks.filter(({ section }) => section !== "Astro")],
    },
  );
});

test("docs/receipts/recorded.md records a benchmark and a download with the packed package", async () => {
  // The guide's commands block this process, so the server needs its own.
  const script = `const server = require("node:http").createServer((_, response) => response.end("day,rides\\n1,40\\n"));
    server.listen(0, "127.0.0.1", () => console.log(String(server.address().port)));`;
  const server = spawn(process.execPath, ["-e", script]);
  onTestFinished(() => void server.kill());
  const [port] = await once(server.stdout, "data");
  checkQuickStart(
    await getPackage("receipts"),
    "docs/receipts/recorded.md",
    ["docs/ja/receipts/recorded.md"],
    {
      variables: { RIDES_URL: `http://127.0.0.1:${Number(port)}/rides.csv` },
    },
  );
});

test("docs/interleave/quick-start.md works from the packed package and shows the real output", async () =>
  checkQuickStart(await getPackage("yichus"), "docs/interleave/quick-start.md", [
    "docs/ja/interleave/quick-start.md",
  ]));
