import * as z from "zod";
import { encodeWith } from "../json/encode-with.ts";

// Counts from fuzzing, fault injection and mutation testing. They are checked in rather than produced by
// the manifest, because they depend on clocks, machines or chance.

const count = z.int().nonnegative();

/** The version of the programs that were tested. */
const version = z.string().min(1);

/** The outcomes of fuzzing each parser with almost valid inputs. */
const fuzzSchema = z.strictObject({
  version,
  /** Equal seeds give equal inputs. */
  seed: z.int(),
  // One item per parser.
  readers: z.array(
    z.strictObject({
      name: z.string(),
      /** Inputs that were parsed successfully. */
      taken: count,
      /** Inputs that were rejected with one clear error. */
      refused: count,
      slowestMs: count,
      /**
       * The smallest input that was neither parsed nor cleanly rejected, with what happened to it. It is null if there
       * was none.
       */
      failure: z.string().nullable(),
    }),
  ),
});

/** The outcomes of fault injection, in which simulated expense groups write to a ledger while a fault occurs. */
const faultsSchema = z.strictObject({
  version,
  server: z.string(),
  faults: z.array(
    z.strictObject({
      fault: z.string(),
      groups: count,
      events: count,
      /** How often the fault was injected. */
      struck: count,
      /** Calls that ended in an error. */
      failed: count,
      /** Calls that ended in an error although their work was committed. */
      unheard: count,
      // Events that were delivered too early or more than once.
      untimely: count,
      /**
       * The next four fields count lost events, duplicated events, problems found by verification, and balances that a
       * rebuild changed.
       */
      lost: count,
      doubled: count,
      verify: count,
      rebuild: count,
      /** Groups that had any of these problems, or that did not finish. */
      failing: count,
    }),
  ),
});

/**
 * The outcomes of mutation testing, by target. The JSON key `kernel` names the target, and `faults` counts its
 * mutants.
 */
const mutationSchema = z.array(
  z.strictObject({
    kernel: z.string(),
    version,
    /** The length of the mutated source files, with their comments and blank lines. */
    lines: count,
    faults: count,
    /** Mutants that made at least one test fail. */
    killed: count,
    /** Mutants that made the tests time out. They count as detected. */
    endless: count,
    /** Mutants that no test detected. */
    survived: count,
  }),
);

/** The source and test files on which each target's mutants were counted, as SHA-256 digests by path. */
const mutationInputsSchema = z.array(
  z.strictObject({ kernel: z.string(), digests: z.record(z.string(), z.string()) }),
);

export type FuzzCounts = z.infer<typeof fuzzSchema>;
export type FaultCounts = z.infer<typeof faultsSchema>;
export type MutationCounts = z.infer<typeof mutationSchema>;
type MutationInputs = z.infer<typeof mutationInputsSchema>;

export const encodeFuzz = (counts: FuzzCounts): string => encodeWith(fuzzSchema, counts);
export const encodeFaults = (counts: FaultCounts): string => encodeWith(faultsSchema, counts);
export const encodeMutation = (counts: MutationCounts): string =>
  encodeWith(mutationSchema, counts);
export const encodeMutationInputs = (inputs: MutationInputs): string =>
  encodeWith(mutationInputsSchema, inputs);

/** Parses the fuzzing counts. Like the decoders below, it throws an error that names an invalid field. */
export const decodeFuzz = (text: string): FuzzCounts => fuzzSchema.parse(JSON.parse(text));
export const decodeFaults = (text: string): FaultCounts => faultsSchema.parse(JSON.parse(text));
export const decodeMutation = (text: string): MutationCounts =>
  mutationSchema.parse(JSON.parse(text));
export const decodeMutationInputs = (text: string): MutationInputs =>
  mutationInputsSchema.parse(JSON.parse(text));
