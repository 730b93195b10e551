// `yichus/race` in a checkout, where a package cannot export a file outside its directory.
// biome-ignore lint/performance/noBarrelFile: see above
export * from "@receipts/race/expect-no-race.ts";
