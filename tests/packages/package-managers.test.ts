import { rmSync } from "node:fs";
import { expect, test } from "vitest";
import { runReceipts } from "../../engine/command-line.testing.ts";
import { root } from "../../engine/project.ts";
import { newProject, read } from "../../engine/runs/discovery/project.testing.ts";

// `package-managers.nightly.test.ts` runs these commands with the real package managers.

type Case = {
  readonly agent: string;
  readonly files: Readonly<Record<string, string>>;
  readonly instructions: RegExp;
  readonly steps: readonly string[];
  readonly exec: string;
};

test.for<Case>([
  {
    agent: "pnpm/12.31.0",
    files: { "pnpm-lock.yaml": "" },
    instructions: / {2}pnpm install\n/,
    steps: [
      "npm install --global pnpm@12.31.0",
      "pnpm install --frozen-lockfile",
      "pnpm run build",
    ],
    exec: "pnpm exec",
  },
  {
    agent: "yarn/1.22.22",
    files: { "yarn.lock": "# yarn lockfile v1\n" },
    instructions: / {2}yarn install\n/,
    steps: [
      "npm install --global yarn@1.22.22",
      "yarn install --frozen-lockfile",
      "yarn run build",
    ],
    exec: "yarn run --silent",
  },
  {
    agent: "yarn/4.19.0",
    files: { "yarn.lock": "__metadata:\n", ".pnp.cjs": "" },
    instructions: / {2}yarn config set nodeLinker node-modules\n +yarn install\n/,
    steps: [
      "npm install --global @yarnpkg/cli-dist@4.19.0",
      "yarn install --immutable",
      "yarn run build",
    ],
    exec: "yarn run --silent",
  },
])(
  "under $agent, init --site writes instructions and a workflow with that package manager's commands",
  async ({ agent, files, instructions, steps, exec }) => {
    newProject({ "package.json": "{}", ...files });
    rmSync("deploy-manifest.json");
    const variables = { npm_config_user_agent: `${agent} npm/? node/v24.1.0` };
    const { status, output } = await runReceipts(root, ["init", "--site"], variables);
    expect(status, output).toBe(0);
    expect(output).toMatch(instructions);
    const [job = ""] = read(".github/workflows/receipts-pages.yml").split("\n  deploy:");
    expect(job.match(/(?<=- run: ).*?(?= --site |$)/gm)).toEqual(steps);
    expect(job).toContain(`  ${exec} receipts audit "$SITE_DIRECTORY"`);
  },
);
