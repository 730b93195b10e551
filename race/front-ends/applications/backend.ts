import { getErrorMessage } from "@receipts/formats/text/error-message.ts";
import { getNoteText, type Note } from "../../common/note.ts";
import type { RaceBackend } from "../../drivers/backend.ts";
import type { CallCoverage } from "../../drivers/coverage.ts";
import { createSqlRules } from "../../drivers/sql-rules.ts";
import { renderNotes } from "../../result/text/notes.ts";
import type { CallOutcome } from "../../scheduler/participant.ts";
import type { ProxiedRace } from "../proxy/proxied-race.ts";
import { type ApplicationCall, getCallStatus, getReply, readReply } from "./calls.ts";
import { type RequestCoverage, trackRequestCoverage } from "./request-coverage.ts";
import type { ApplicationSettings } from "./settings.ts";

const externalStateNote =
  "Only the database was reset and raced. State in the application's memory, in files or in other services was not.";

/** Creates the backend for an application's calls. `preparationNotes` qualify a race that passes. */
export function createApplicationBackend(
  proxied: ProxiedRace,
  calls: readonly ApplicationCall[],
  { title, rules }: Pick<ApplicationSettings, "title" | "rules">,
  preparationNotes: readonly string[],
): RaceBackend {
  let requests: RequestCoverage | undefined;
  const getRequestNotes = () => [...preparationNotes, ...(requests?.getNotes() ?? [])];
  const explainUntested = (reason: string, searchNotes: readonly Note[]) =>
    `${reason}${renderNotes([...getRequestNotes(), ...searchNotes.map(getNoteText)])}`.trimEnd();
  return {
    ...proxied,
    title,
    explore: (options) => {
      requests = trackRequestCoverage(calls);
      const checkRules: typeof options.checkRules = (executed) => {
        requests?.record();
        const wrapping = proxied.dbState.mode.interceptor?.wrapping;
        const script = wrapping && calls.find((call) => call.getEarlierRequests?.().length);
        if (script) throw wrapping.refuse(`${script.name} sends several requests`);
        return options.checkRules(executed);
      };
      return proxied.explore({ ...options, checkRules });
    },
    readReply,
    formatStatus: formatCallStatus,
    rules: createSqlRules(proxied.dbState, rules, {
      callNames: calls.map(({ name }) => name),
      untestedAdvice:
        "Check that the calls are accepted: some APIs reject a request with status 200.",
    }),
    coverage: {
      // GraphQL rejects a request with the status 200.
      getStatus: (value) => (getReply(value)?.errors === undefined ? getCallStatus(value) : 400),
      formatFailingCall: ({ name, index }, notes) =>
        explainUntested(
          `${name} fails or is redirected in every interleaving, so nothing was tested. It last ended with ${calls[index]?.describeLastOutcome()}`,
          notes,
        ),
      formatNoWrite: (notes) =>
        explainUntested(
          `No call writes to a table in any interleaving, so nothing was tested. ${calls[0]?.name} last ended with ${calls[0]?.describeLastOutcome()}`,
          notes,
        ),
    },
    notes: {
      listsStuckCalls: true,
      listsTimeColumns: true,
      getCallNotes: (coverage) => [...getRequestNotes(), ...coverage.flatMap(getNoWriteNote)],
      scope: externalStateNote,
    },
  };
}

/** Returns how a call ended, such as `HTTP 409` or `exit code 0`. */
export function formatCallStatus(outcome: CallOutcome): string {
  if (!outcome.ok) return getErrorMessage(outcome.error);
  const status = getCallStatus(outcome.value);
  return status === 0 ? "exit code 0" : `HTTP ${status}`;
}

/** Points out a call that never wrote to a table, because some APIs reject a request with status 200. */
function getNoWriteNote({ name, hasWritten }: CallCoverage): readonly string[] {
  return hasWritten
    ? []
    : [
        `${name} wrote to no table in any interleaving. If it should, check that its request is accepted.`,
      ];
}
