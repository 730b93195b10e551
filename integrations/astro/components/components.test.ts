import { execFileSync, spawnSync } from "node:child_process";
import fs from "node:fs";
import os from "node:os";
import path from "node:path";
import { parseHTML } from "linkedom";
import { afterAll, beforeAll, expect, test } from "vitest";

const repository = path.resolve(import.meta.dirname, "../../..");

const script = `import { writeFileSync } from "node:fs";
writeFileSync("locks.csv", "lock,1,2\\nspin,310,270\\nqueue,120,95\\n");
writeFileSync("dot.svg", '<svg xmlns="http://www.w3.org/2000/svg" width="8" height="6"/>');
console.log("two locks");
`;

/** Writes 田中 in Shift_JIS. */
const legacyScript = `import { writeFileSync } from "node:fs";
const table = Buffer.from("name,pay\\n\\x93c\\x92\\x86,5\\n", "latin1");
writeFileSync("pay.csv", table);
process.stdout.write(table);
`;

// biome-ignore format: one case per line
const legacyCases = [
  ["Figure", 'at="/0/name"'],
  ["Table", ""],
  ["Chart", 'x="name" y="pay" alt="Pay."'],
  ["Source", 'file="pay.csv"'],
  ["Transcript", ""],
] as const;

/** Each case has a component, its attributes, an element that it renders, and part of that element's text. */
// biome-ignore format: one case per line
const cases = [
  ["Figure", 'run="locks" file="locks.csv" row="queue" column="2"', "a", "95"],
  ["Table", 'run="locks"', "tbody tr:last-child", "120"],
  ["Chart", 'run="locks" x="lock" y="1" alt="Spin is slower."', '[aria-label="Spin is slower."]', "queue"],
  ["Picture", 'run="locks" alt="A dot."', 'img[alt="A dot."][width="8"][src$="locks/dot.svg"]', ""],
  ["Source", 'run="locks" file="locks.mjs" lines="4-4"', "pre", 'console.log("two locks")'],
  ["Transcript", 'run="locks"', "pre", "two locks"],
  ["Rerun", 'run="locks"', "button", ""],
  ["Receipt", 'run="locks" open', "details[open]", "node locks.mjs"],
  ["RunPage", 'run="locks"', "table", "spin"],
  ["RunIndex", "", 'a[href*="runs/locks"]', "Locks"],
  ["BuildRecord", "", 'a[href$="execution.json"]', ""],
] as const;

const page = `---
import { ${cases.map(([name]) => name).join(", ")} } from "../../integration/components/index.ts";
---
${cases.map(([name, attributes]) => `<div id="${name}"><${name} ${attributes} /></div>`).join("\n")}
${legacyCases.map(([name, attributes]) => `<div id="legacy-${name}"><${name} run="pay" encoding="shift_jis" ${attributes} /></div>`).join("\n")}
`;

const files = {
  ".gitignore": "node_modules\nintegration\ndist\n.astro\n",
  "package.json": '{"type": "module", "dependencies": {"astro": "*"}}',
  "astro.config.mjs": `import receipts from "./integration/index.ts";
export default { integrations: [receipts()], cacheDir: ".astro", vite: { cacheDir: ".astro/vite" } };`,
  "locks.mjs": script,
  "pay.mjs": legacyScript,
  "src/pages/index.astro": page,
};

let project: string;
let log: string;

beforeAll(() => {
  project = fs.realpathSync(fs.mkdtempSync(path.join(os.tmpdir(), "components-")));
  fs.mkdirSync(path.join(project, "src/pages"), { recursive: true });
  for (const [name, text] of Object.entries(files))
    fs.writeFileSync(path.join(project, name), text);
  fs.symlinkSync(path.join(repository, "node_modules"), path.join(project, "node_modules"));
  // Astro cannot compile a component whose path shares no directory with the project.
  fs.cpSync(path.join(repository, "integrations/astro"), path.join(project, "integration"), {
    recursive: true,
  });
  execFileSync("git", ["init", "--quiet"], { cwd: project });
  run("receipts", "init");
  run("receipts", "add", "locks", "--", "node", "locks.mjs");
  run("receipts", "add", "pay", "--", "node", "pay.mjs");
  run("receipts", "accept");
  log = run("astro", "build");
});

afterAll(() => fs.rmSync(project, { recursive: true, force: true }));

test.for(cases)("<%s %s> renders %s", ([name, , selector, text]) => {
  const { document } = parseHTML(fs.readFileSync(path.join(project, "dist/index.html"), "utf8"));
  expect(document.querySelector(`#${name} ${selector}`)?.textContent).toContain(text);
});

test.for(legacyCases)("<%s %s> reads the encoding that it declares", ([name]) => {
  const { document } = parseHTML(fs.readFileSync(path.join(project, "dist/index.html"), "utf8"));
  expect(document.querySelector(`#legacy-${name}`)?.textContent).toContain("田中");
});

test("a run's page offers a download of each output whose encoding is unknown", () => {
  const html = fs.readFileSync(path.join(project, "dist/receipts/runs/pay/index.html"), "utf8");
  expect(html).not.toContain("\ufffd");
  expect(html.match(/Use the raw link to download it/g)).toHaveLength(2);
});

test("the audit compares each figure in its declared encoding", () => {
  expect(run("receipts", "audit", "dist")).not.toContain("could not be compared");
});

test("a build warns once about a header that several components read", () => {
  expect(log.match(/If this is the header/g)).toHaveLength(1);
});

function run(program: string, ...args: readonly string[]): string {
  const { PATH, HOME, TMPDIR } = process.env;
  const { status, stdout, stderr } = spawnSync(
    process.execPath,
    [path.join(repository, "node_modules/.bin", program), ...args],
    { cwd: project, encoding: "utf8", env: { PATH, HOME, TMPDIR, ASTRO_TELEMETRY_DISABLED: "1" } },
  );
  expect(status, stdout + stderr).toBe(0);
  return stdout + stderr;
}
