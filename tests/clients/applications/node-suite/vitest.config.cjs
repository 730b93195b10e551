module.exports = { test: { globals: true, testTimeout: 120_000 } };
