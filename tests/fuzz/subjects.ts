import { admissionSubjects } from "./admission.ts";
import { tableSubjects } from "./admission-tables.ts";
import { interleavingSubjects } from "./interleaving.ts";
import { languageSubjects } from "./language.ts";
import { ledgerSubjects } from "./ledger.ts";
import { publishingSubjects } from "./publishing.ts";
import { raceSubjects } from "./race.ts";
import type { Subject } from "./subject.ts";
import { traceSubject } from "./tracing.ts";

/** Everything here that reads what anybody may have written. */
export const subjects: readonly Subject[] = [
  ...languageSubjects,
  ...admissionSubjects,
  ...tableSubjects,
  ...interleavingSubjects,
  ...raceSubjects,
  ...ledgerSubjects,
  ...publishingSubjects,
  traceSubject,
];
