import { spawn } from "node:child_process";
import { once } from "node:events";
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import path from "node:path";
import { expect, onTestFinished, test } from "vitest";

const config = `import { waitForPageData } from "../../site/build/wait-for-page-data.ts";
process.on("newListener", (event) => event === "disconnect" && process.send("waiting"));
export default { integrations: [waitForPageData()] };`;

const endpoint = `import { readFileSync } from "node:fs";
const data = readFileSync("data.txt", "utf8");
export const GET = () => new Response(data);`;

test("Astro loads no page until its parent has closed the IPC channel", async () => {
  mkdirSync("build", { recursive: true });
  const directory = mkdtempSync(path.resolve("build", "page-data-"));
  onTestFinished(() => rmSync(directory, { recursive: true }));
  const write = (name: string, text: string) => writeFileSync(path.join(directory, name), text);
  mkdirSync(path.join(directory, "src", "pages"), { recursive: true });
  write("astro.config.mjs", config);
  write("src/pages/page.txt.js", endpoint);
  write("data.txt", "from the last build");

  const astro = path.resolve("node_modules/astro/bin/astro.mjs");
  const child = spawn(process.execPath, [astro, "build", "--silent"], {
    cwd: directory,
    env: { ASTRO_TELEMETRY_DISABLED: "1" },
    stdio: ["ignore", "inherit", "inherit", "ipc"],
  });
  child.once("message", () => {
    write("data.txt", "from this build");
    child.disconnect();
  });

  expect(await once(child, "exit")).toEqual([0, null]);
  expect(readFileSync(path.join(directory, "dist", "page.txt"), "utf8")).toBe("from this build");
});
