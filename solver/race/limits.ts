// These limits have their own file so that the command table can show them without loading the engine.

/** The default limit on the interleavings that are run at each level. */
export const runsMaxDefault = 2000;

/** How long a call may run without sending a statement. */
export const idleMsMax = 10_000;

/** How long a statement may take, not counting waits for locks. */
export const statementMsMax = 60_000;

/** The most retries that a transaction in a file may ask for. */
export const retriesMax = 100;

/** How long a call must be idle, with no timer or I/O of its own, before it is assumed to be waiting for another call. */
export const blockedMsMin = 1000;

/** How many skipped interleavings are run, as a check of the reduction, before a pass is reported. */
export const sampleMax = 8;

/** After this many runs, a violation is printed immediately. A shorter race is about to print its result anyway. */
export const earlyReportRuns = 20;

/** How long an application may compute without sending a statement, or take to start listening. */
export const computingMsMax = 120_000;

/** How long the proxy must be idle before a call is assumed to have sent all of its parallel queries. */
export const silenceMs = 20;

/**
 * How long an idle application is watched for background queries before a race: `application` for separate processes,
 * and `library` for this process.
 */
export const watchMs = { application: 500, library: 100 } as const;
