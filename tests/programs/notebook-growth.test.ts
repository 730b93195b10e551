import { expect, test } from "vitest";
import { root } from "../../engine/project.ts";
import { newProject } from "../../engine/runs/discovery/project.testing.ts";
import { showCodeBlocks } from "../../integrations/astro/integration/code-blocks.ts";

async function measureReplacement(cellCount: number): Promise<number> {
  const post = `---\nreceipt: sums\n---\n${"~~~{sh}\necho 1\n~~~\n".repeat(cellCount)}`;
  newProject({ "receipts.config.mjs": 'export const codeBlocks = ["."];', "a.mdx": post });
  const { handler } = showCodeBlocks(root, "block.astro", () => {}).transform;
  return (await handler(post, `${root}/a.mdx`))?.code.length ?? Number.NaN;
}

test("the MDX that replaces a notebook's cells grows linearly with their number", async () => {
  expect((await measureReplacement(400)) / (await measureReplacement(200))).toBeCloseTo(2, 1);
});
