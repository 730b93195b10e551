import type { Part } from "../harness/part.ts";
import { exploringPart } from "./exploring.ts";
import { raceProxyPart } from "./race-proxy.ts";
import { isolationTesterPart, raceSizePart } from "./race-size.ts";
import { racingPart } from "./racing.ts";

/** What it costs to explore interleavings: of a model, and of transactions on a server. */
export const parts: readonly Part[] = [
  exploringPart,
  racingPart,
  raceSizePart,
  raceProxyPart,
  isolationTesterPart,
];
