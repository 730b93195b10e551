import { spawnSync } from "node:child_process";
import fs from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { createAstroProject } from "./astro-project.ts";
import { createRefusalPage, findRefusal } from "./refusal-page.ts";

const changedSource = ["Source", { run: "old", file: "old.sh" }] as const;

const files = {
  "fast.sh": "sleep 0.01\n",
  "slow.sh": "sleep 0.05\n",
  "old.sh": "echo 1\n",
  "renewed.sh": "echo 2\n",
  "ratio.mjs": `import fs from "node:fs";
const [fast, slow] = JSON.parse(fs.readFileSync("times.json", "utf8")).results;
fs.writeFileSync("ratio.json", JSON.stringify({ ratio: slow.mean / fast.mean }));
fs.writeFileSync("means.csv", "program,mean\\nfast," + fast.mean + "\\n");
`,
  "src/pages/index.mdx": `import { Figure, Receipt, Table } from "@receipts/astro/components";

It took <Figure run="times" at="/results/0/mean" /> s, and the other <Figure run="ratio" at="/ratio" /> times as long.

<Table run="ratio" />
<Receipt run="times" />
<Receipt run="ratio" />
`,
  "src/pages/edited.mdx": `import { Receipt, Source } from "@receipts/astro/components";

<Receipt run="old" />
<Source run="renewed" file="renewed.sh" />
`,
  "src/pages/refusals.astro": createRefusalPage([changedSource]),
};

test("posts with a hyperfine result and a historical one build in a clone without hyperfine, and fail after an edit of the program", async () => {
  const top = fs.mkdtempSync(path.join(tmpdir(), "recorded-post-"));
  onTestFinished(() => fs.rmSync(top, { recursive: true, force: true }));
  const [project, clone] = [path.join(top, "project"), path.join(top, "clone")];
  const run = (cwd: string, script: string, variables = {}) => {
    const { PATH, HOME, NODE_COMPILE_CACHE } = process.env;
    const env = { PATH, HOME, NODE_COMPILE_CACHE, ASTRO_TELEMETRY_DISABLED: "1", ...variables };
    const receipts = 'receipts() { node node_modules/receipts/bin/receipts.mjs "$@"; }';
    const { status, stdout } = spawnSync("/bin/sh", ["-ec", `exec 2>&1; ${receipts}\n${script}`], {
      cwd,
      env,
      encoding: "utf8",
    });
    return { status, stdout };
  };
  const expectSuccess = ({ status, stdout }: ReturnType<typeof run>) => {
    expect(status, stdout).toBe(0);
    return stdout;
  };
  await createAstroProject(project, files);
  expectSuccess(
    run(
      project,
      `git init -q; receipts init
      receipts add times --recorded -- hyperfine --runs 3 --export-json times.json 'sh fast.sh' 'sh slow.sh'
      receipts add ratio -- node ratio.mjs
      for id in old renewed; do receipts add $id --recorded -- sh $id.sh; done
      receipts accept
      echo '# An edit.' | tee -a old.sh renewed.sh
      receipts accept old renewed --as historical
      receipts accept renewed --record; receipts accept
      git add -A; git -c user.name=t -c user.email=t@example.org commit -qm post
      git clone -q . ../clone; mv node_modules ../clone/
      mkdir ../bin; ln -s "$(command -v node)" "$(command -v git)" ../bin/`,
    ),
  );

  const deploy = (script: string) =>
    run(clone, script, { PATH: path.join(top, "bin"), RECEIPTS_DEPLOY: "1" });
  const build = "node node_modules/astro/bin/astro.mjs build";
  const readText = (page: string) =>
    fs.readFileSync(path.join(clone, "dist", page), "utf8").replaceAll(/<[^>]*>/g, "");
  const log = expectSuccess(deploy(build));
  expect(log).toContain("4 runs, 1 good, 3 recorded");
  const post = readText("index.html");
  expect(post).toMatch(/[\d.]+ s, and the other [\d.]+ times as long\./);
  const html = fs.readFileSync(path.join(clone, "dist/index.html"), "utf8");
  expect(html.match(/(?<=data-recorded=")[^"]*/g)).toEqual(["recorded", "from a recorded result"]);
  expect(post).toMatch(/means\.csv \S+ \(from a recorded result\)/);
  expect(post).toMatch(/Recorded on \d{4}-\d\d-\d\d\.\s*Machine: .+ cores/);
  expect(readText("receipts/runs/times/index.html")).not.toMatch(/reproduced/i);
  expect(expectSuccess(deploy("receipts audit dist --rerun"))).toContain(
    "1 of 4 runs reproduced (3 recorded)",
  );

  expect(readText("receipts/runs/old/index.html")).toMatch(/changed since: 1\.\s*old\.sh/);
  expect(readText("edited/index.html")).toMatch(/changed since: old\.sh.*echo 2\s*# An edit\./s);
  expect(findRefusal(log, changedSource)).toMatch(/Replace the component .* accept old --record/);

  fs.appendFileSync(path.join(clone, "fast.sh"), "sleep 0.02\n");
  expect(deploy(build)).toMatchObject({
    status: 1,
    stdout: expect.stringContaining("accept times --record"),
  });
});
