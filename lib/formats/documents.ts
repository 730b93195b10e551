import type * as z from "zod";
import { buildersSchema } from "./engine/builders.ts";
import { correctionsSchema } from "./engine/corrections.ts";
import { deployDiffSchema } from "./engine/deploy-diff.ts";
import { executionSchema } from "./engine/execution.ts";
import { historySchema } from "./engine/history.ts";
import { currentManifestSchema } from "./engine/manifest-versions.ts";
import { rerunReportSchema } from "./engine/rerun-report.ts";
import { sandboxesSchema } from "./engine/sandboxes.ts";
import { indexSchemasByName } from "./json/published-schema.ts";
import { applyReportSchema } from "./ledger/application.ts";
import { attemptsSchema, scriptSchema } from "./ledger/attempts.ts";
import { balancesSchema } from "./ledger/balances.ts";
import { eventsSchema, eventsV1Schema } from "./ledger/events.ts";
import { executedSchedulesSchema } from "./ledger/executed-schedules.ts";
import { feedSchema } from "./ledger/feed.ts";
import { headsSchema } from "./ledger/heads.ts";
import { balanceExplanationSchema, logSchema } from "./ledger/log.ts";
import { paidSchema, settleUpSchema } from "./ledger/paid.ts";
import { parkedSchema } from "./ledger/parked.ts";
import { rebuildSchema } from "./ledger/rebuild.ts";
import { relaySchema } from "./ledger/relay.ts";
import {
  ledgerSnapshotSchema,
  ledgerSnapshotV1Schema,
  ledgerSnapshotV3Schema,
} from "./ledger/snapshot.ts";
import { statusSchema } from "./ledger/status.ts";
import { verificationSchema } from "./ledger/verification.ts";
import { benchmarkSchema } from "./site/benchmark.ts";
import { admissionSchema, admissionV2Schema } from "./solver/admission.ts";
import { compactSchema } from "./solver/compact.ts";
import { deferredSchema, deferredV2Schema, deferredV3Schema } from "./solver/deferred-schema.ts";
import { interleavingSchema } from "./solver/interleaving.ts";
import { raceSchema } from "./solver/race.ts";
import { referenceSchema } from "./solver/reference.ts";
import { scanSchema } from "./solver/scan.ts";
import { testsSchema } from "./solver/tests-report.ts";

/** The schema of every document that has a `schema` field, keyed by that field's value. */
export const documentSchemas: ReadonlyMap<string, z.core.$ZodType> = indexSchemasByName([
  admissionSchema,
  admissionV2Schema,
  applyReportSchema,
  attemptsSchema,
  balancesSchema,
  benchmarkSchema,
  ledgerSnapshotSchema,
  ledgerSnapshotV1Schema,
  ledgerSnapshotV3Schema,
  buildersSchema,
  compactSchema,
  correctionsSchema,
  deferredSchema,
  deferredV2Schema,
  deferredV3Schema,
  deployDiffSchema,
  eventsSchema,
  eventsV1Schema,
  executedSchedulesSchema,
  executionSchema,
  feedSchema,
  headsSchema,
  historySchema,
  interleavingSchema,
  logSchema,
  currentManifestSchema,
  paidSchema,
  parkedSchema,
  raceSchema,
  rebuildSchema,
  referenceSchema,
  relaySchema,
  rerunReportSchema,
  sandboxesSchema,
  scanSchema,
  scriptSchema,
  settleUpSchema,
  statusSchema,
  testsSchema,
  verificationSchema,
  balanceExplanationSchema,
]);
