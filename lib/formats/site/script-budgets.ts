/**
 * The size budgets of scripts that load on demand, in gzipped bytes. The build enforces them, and pages state them
 * before a download starts.
 */
export const scriptBudgets = {
  editorWorker: 163_000,
  solver: 165_000,
  editor: 115_000,
  languageFeatures: 130_000,
} as const;
