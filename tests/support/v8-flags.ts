/**
 * Flags of V8 for the test runner and for Chromium. Most code ends before optimising it has paid off, so
 * WebAssembly is never optimised, and JavaScript later than usual.
 */
export const forShortTests = [
  "--liftoff-only",
  "--no-wasm-inlining",
  "--wasm-lazy-validation",
  "--invocation-count-for-maglev=3000",
  "--invocation-count-for-turbofan=50000",
];
