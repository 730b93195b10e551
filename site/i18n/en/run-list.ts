export const messages = {
  description: "Every command behind this site’s results, grouped by subject.",
  lede: "A run is a command with pinned inputs and outputs. Each run’s page shows its command, files and digests, and how to repeat it.",
  groups: "Groups of runs",
  auditLink: "Verify all runs in your browser",
};

export type RunListMessages = typeof messages;
