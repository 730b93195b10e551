import { expect, test } from "vitest";
import { failBuild } from "./fail-build.ts";

// Astro does not export the function that prepares an error for its output.
const utilities = new URL(
  "dist/core/errors/dev/utils.js",
  import.meta.resolve("astro/package.json"),
);
const { collectErrorMetadata } = await import(utilities.href);

test.for(["set encoding, such as windows-1252", "documents.csv does not exist"])(
  "Astro adds no hint about browser APIs to the failure: %s",
  async (message) => {
    expect(collectErrorMetadata(new Error(message)).hint).toContain("Browser APIs");
    const error: { message: string; hint?: string } = await Promise.resolve()
      .then(() => failBuild("a.mdx:1", message))
      .catch(collectErrorMetadata);
    expect([error.message, error.hint]).toEqual([`a.mdx:1: ${message}`, undefined]);
  },
);
