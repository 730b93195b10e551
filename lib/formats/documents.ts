import type * as z from "zod";
import { admissionSchema, newerAdmissionSchema } from "./admission.ts";
import { applicationsSchema } from "./application.ts";
import { attemptsSchema, scriptSchema } from "./attempts.ts";
import { balancesSchema } from "./balances.ts";
import { benchmarkSchema } from "./benchmark.ts";
import { bookSchema, firstBookSchema } from "./book.ts";
import { buildersSchema } from "./builders.ts";
import { compactSchema } from "./compact.ts";
import { deferredOfStateSchema, deferredSchema } from "./deferred-schema.ts";
import { deployDiffSchema } from "./deploy-diff.ts";
import { eventsSchema, firstEventsSchema } from "./events.ts";
import { executedSchedulesSchema } from "./executed-schedules.ts";
import { executionSchema } from "./execution.ts";
import { feedSchema } from "./feed.ts";
import { headsSchema } from "./heads.ts";
import { historySchema } from "./history.ts";
import { interleavingSchema } from "./interleaving.ts";
import { logSchema, whySchema } from "./log.ts";
import { manifestSchema } from "./manifest.ts";
import { paidSchema, settleUpSchema } from "./paid.ts";
import { parkedSchema } from "./parked.ts";
import { byName } from "./published-schema.ts";
import { raceSchema } from "./race.ts";
import { rebuildSchema } from "./rebuild.ts";
import { referenceSchema } from "./reference.ts";
import { relaySchema } from "./relay.ts";
import { rerunReportSchema } from "./rerun-report.ts";
import { statusSchema } from "./status.ts";
import { testsSchema } from "./tests.ts";
import { verificationSchema } from "./verification.ts";

/** Every document that names its schema, by that name. */
export const documentSchemas: ReadonlyMap<string, z.core.$ZodType> = byName([
  admissionSchema,
  newerAdmissionSchema,
  applicationsSchema,
  attemptsSchema,
  balancesSchema,
  benchmarkSchema,
  bookSchema,
  firstBookSchema,
  buildersSchema,
  compactSchema,
  deferredSchema,
  deferredOfStateSchema,
  deployDiffSchema,
  eventsSchema,
  firstEventsSchema,
  executedSchedulesSchema,
  executionSchema,
  feedSchema,
  headsSchema,
  historySchema,
  interleavingSchema,
  logSchema,
  manifestSchema,
  paidSchema,
  parkedSchema,
  raceSchema,
  rebuildSchema,
  referenceSchema,
  relaySchema,
  rerunReportSchema,
  scriptSchema,
  settleUpSchema,
  statusSchema,
  testsSchema,
  verificationSchema,
  whySchema,
]);
