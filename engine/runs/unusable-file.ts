/** A file that the engine needs is missing, damaged or out of date. The message names the file and the fix. */
export class UnusableFile extends Error {}
