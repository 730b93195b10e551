import type * as z from "zod";
import { buildersSchema } from "./engine/builders.ts";
import { deployDiffSchema } from "./engine/deploy-diff.ts";
import { executionSchema } from "./engine/execution.ts";
import { historySchema } from "./engine/history.ts";
import {
  firstManifestSchema,
  secondManifestSchema,
  thirdManifestSchema,
} from "./engine/manifest.ts";
import { rerunReportSchema } from "./engine/rerun-report.ts";
import { sandboxesSchema } from "./engine/sandboxes.ts";
import { byName } from "./json/published-schema.ts";
import { applicationsSchema } from "./ledger/application.ts";
import { attemptsSchema, scriptSchema } from "./ledger/attempts.ts";
import { balancesSchema } from "./ledger/balances.ts";
import { bookSchema, firstBookSchema } from "./ledger/book.ts";
import { eventsSchema, firstEventsSchema } from "./ledger/events.ts";
import { executedSchedulesSchema } from "./ledger/executed-schedules.ts";
import { feedSchema } from "./ledger/feed.ts";
import { headsSchema } from "./ledger/heads.ts";
import { logSchema, whySchema } from "./ledger/log.ts";
import { paidSchema, settleUpSchema } from "./ledger/paid.ts";
import { parkedSchema } from "./ledger/parked.ts";
import { rebuildSchema } from "./ledger/rebuild.ts";
import { relaySchema } from "./ledger/relay.ts";
import { statusSchema } from "./ledger/status.ts";
import { verificationSchema } from "./ledger/verification.ts";
import { benchmarkSchema } from "./site/benchmark.ts";
import { admissionSchema, newerAdmissionSchema } from "./solver/admission.ts";
import { compactSchema } from "./solver/compact.ts";
import {
  deferredOfStateSchema,
  deferredSchema,
  deferredWithIdsSchema,
} from "./solver/deferred-schema.ts";
import { interleavingSchema } from "./solver/interleaving.ts";
import { raceSchema } from "./solver/race.ts";
import { referenceSchema } from "./solver/reference.ts";
import { testsSchema } from "./solver/tests.ts";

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
  deferredWithIdsSchema,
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
  firstManifestSchema,
  secondManifestSchema,
  thirdManifestSchema,
  paidSchema,
  parkedSchema,
  raceSchema,
  rebuildSchema,
  referenceSchema,
  relaySchema,
  rerunReportSchema,
  sandboxesSchema,
  scriptSchema,
  settleUpSchema,
  statusSchema,
  testsSchema,
  verificationSchema,
  whySchema,
]);
