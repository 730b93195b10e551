import { expect, test } from "vitest";
import { getRenderEnvironment } from "./render.ts";

test("a workflow and a reviewer with the same settings give the renderer the same environment", () => {
  const settings = { PATH: "/bin", RECEIPTS_BASE: "/a/", GITHUB_REF: "refs/heads/main" };
  const workflow = getRenderEnvironment({
    ...settings,
    CI: "true",
    GITHUB_RUN_ID: "7",
    GITHUB_SERVER_URL: "https://github.com",
    GITHUB_REPOSITORY: "nobody/receipts",
    RECEIPTS_DEPLOY: "1",
  });
  const reviewer = getRenderEnvironment({
    ...settings,
    RECEIPTS_REPOSITORY: "https://github.com/nobody/receipts",
    NODE_ENV: "test",
    LANG: "ja_JP.UTF-8",
    TZ: "Asia/Tokyo",
  });
  expect(reviewer).toEqual(workflow);
  expect(reviewer).toMatchObject(settings);
});
