/**
 * V8 flags for the test runner and for Chromium. Most code finishes before optimising it would pay off, so WebAssembly
 * is never optimised, and JavaScript is optimised later than usual.
 */
export const testV8Flags = [
  "--liftoff-only",
  "--no-wasm-inlining",
  "--wasm-lazy-validation",
  "--invocation-count-for-maglev=3000",
  "--invocation-count-for-turbofan=50000",
];
