import { expect, test } from "vitest";
import { getRebuildEnvironment, rebuildSite } from "./rebuild.ts";

const unset = { repository: null, branch: null, address: null, basePath: null, node: "24.0.0" };
const reviewer = {
  PATH: "/bin",
  RECEIPTS_SITE: "https://mine.example",
  RECEIPTS_BASE: "/mine/",
  RECEIPTS_DEPLOY: "1",
  GITHUB_REPOSITORY: "me/fork",
  GITHUB_REF: "refs/heads/mine",
};

test("a rebuild takes each setting from the site, and none from the reviewer", () => {
  expect(getRebuildEnvironment(unset, reviewer)).toEqual({ PATH: "/bin" });
  const settings = {
    ...unset,
    repository: "https://git.example/r",
    branch: "main",
    address: "https://example.org",
    basePath: "/blog/",
  };
  expect(getRebuildEnvironment(settings, reviewer)).toEqual({
    PATH: "/bin",
    RECEIPTS_REPOSITORY: "https://git.example/r",
    GITHUB_REF: "refs/heads/main",
    RECEIPTS_SITE: "https://example.org",
    RECEIPTS_BASE: "/blog/",
  });
});

test.for([
  ["repository", "https://git.example/r)**eight**("],
  ["branch", "main<b>"],
  ["address", "https://example.org all eight"],
  ["basePath", '/"/'],
] as const)("a rebuild refuses the %s %s, which would put text on a page", ([name, value]) => {
  expect(() => getRebuildEnvironment({ ...unset, [name]: value }, {})).toThrow(`settings.${name}`);
});

test.for([
  ["tests/release/fixtures/0.5.0/receipts/published", /predates 0\.7\.0.*--against/],
  ["docs", /could not read execution\.json: it does not exist/],
] as const)("a rebuild of %s is refused before it starts", async ([location, message]) => {
  await expect(rebuildSite(location)).rejects.toThrow(message);
});
