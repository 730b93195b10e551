import { spawn } from "node:child_process";
import { once } from "node:events";
import fs from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { afterAll, beforeAll, expect, onTestFinished, test } from "vitest";
import { createAstroProject } from "./astro-project.ts";
import { runScript, userEnvironment } from "./pages-runner.ts";

// Opens a recorded post of private data under `astro dev`, before its author has consented.

const row = "Annika,94663\n";

const files = {
  "astro.config.mjs": `import mdx from "@astrojs/mdx";
import receipts from "@receipts/astro";
export default { integrations: [mdx(), receipts()], devToolbar: { enabled: false } };
`,
  "receipts.config.mjs": 'export const codeBlocks = ["src/pages"];',
  ".gitignore": "node_modules\n.astro\nstaff.csv\nunread.csv\n",
  "pay/staff.csv": row,
  "pay/unread.csv": row,
  "pay/next month.csv": row,
  "pay/absent.mjs": `export default ${JSON.stringify(row)};`,
  "src/people.json": JSON.stringify([row]),
  "src/site.css": "p { color: teal; }",
  "src/prices.csv": "item,price\n",
  "src/start.js": 'new Worker(new URL("./worker.js", import.meta.url));',
  "src/worker.js": "postMessage(1);",
  "public/robots.txt": "User-agent: *\n",
  "src/pages/about.astro": `---
import people from "../people.json";
import prices from "../prices.csv?url";
import "../site.css";
---
<p>{people.length} person</p>
<a href={prices}>Prices</a>
<script src="../start.js"></script>
`,
  "src/pages/pay.mdx":
    "---\nreceipt: pay recorded\n---\n~~~{sh}\necho total $(wc -c <staff.csv)\n~~~\n",
};

const project = fs.realpathSync(fs.mkdtempSync(path.join(tmpdir(), "astro-private-posts-")));
const run = (command: string) =>
  runScript(project, `exec 2>&1 </dev/null; PATH=$PWD/node_modules/.bin:$PATH; ${command}`);

/** Starts a server until the test ends, and returns a function that requests a path from it. */
async function serve(...flags: readonly string[]) {
  const args = ["node_modules/astro/bin/astro.mjs", "dev", "--port", "0", ...flags];
  const server = spawn(process.execPath, args, { cwd: project, env: userEnvironment });
  const closed = once(server, "close");
  onTestFinished(async () => {
    server.kill();
    await closed;
  });
  let output = "";
  for (const stream of [server.stdout, server.stderr])
    stream.on("data", (chunk) => {
      output += chunk;
    });
  const address = /http:\/\/localhost:\d+\//;
  await expect.poll(() => output).toMatch(address);
  return async (name: string, headers = {}) => {
    const response = await fetch(`${address.exec(output)?.[0]}${name}`, { headers });
    return { name, status: response.status, text: await response.text() };
  };
}

beforeAll(async () => {
  await createAstroProject(project, files);
  await run("git init --quiet; receipts init; receipts accept || true");
});

afterAll(() => fs.rmSync(project, { recursive: true, force: true, maxRetries: 5 }));

test("a server that others can reach serves the site, but no private or undecided content", async () => {
  const get = await serve("--allowed-hosts", "blog.example");
  for (const name of [
    "about",
    "src/site.css",
    "src/prices.csv",
    "src/pages/about.astro?astro&type=script&index=0&lang.ts",
    "src/start.js",
    "src/worker.js?worker_file&type=classic",
    "robots.txt",
    "@vite/client",
  ])
    expect(await get(name)).toMatchObject({ status: 200 });
  for (const name of [
    "pay/staff.csv",
    "pay/staff.csv?raw",
    `@fs${project}/pay/staff.csv`,
    "pay/unread.csv",
    "pay/next%20month.csv",
    "pay/absent",
    "pay/absent.mjs?worker_file&type=module",
    "src/people.json",
    "src/people.json?url",
    ".receipts/artifacts/pay/stdout.txt",
  ])
    expect(await get(name)).toMatchObject({ status: 403 });
  expect(await get("pay")).toMatchObject({ status: 503 });
  // A page that is updated in place requests itself again.
  const update = { accept: "text/html", "cache-control": "max-age=0", "sec-fetch-dest": "empty" };
  expect(await get("pay", update)).toMatchObject({
    status: 503,
    text: expect.not.stringContaining("total 13"),
  });
  expect(await get("receipts/artifacts/pay/stdout.txt")).toMatchObject({ status: 404 });
});

test("a local server shows the post under a notice, until its author consents", async () => {
  const get = await serve();
  expect((await get("pay")).text).toMatch(/Not public yet.*pay\/stdout\.txt.*total 13/s);
  expect((await get("about")).text).not.toContain("Not public");
  await run("receipts accept pay --publish stdout.txt");
  await expect.poll(async () => (await get("pay")).text).toMatch(/^(?!.*Not public).*total 13/s);
});
