import { flushCompileCache } from "node:module";
import { beforeAll } from "vitest";

// A Vitest setup file. Node writes its compile cache only on exit, so each worker would compile the same sources again.

beforeAll(() => flushCompileCache());
