import { idRangeMax } from "../common/limits.ts";
import { RaceProblem } from "../common/problem.ts";
import { isServerError, type ObserverClient } from "./session.ts";

/**
 * Gives each participant its own range of each sequence, as PostgreSQL does for each session if a sequence has a cache.
 * The ids that a participant gets then do not depend on the interleaving.
 */
export type IdRanges = {
  /** The oids of the sequences that have such ranges. */
  readonly sequences: ReadonlySet<number>;
  /** Call it when the sequences have been restored. */
  readonly reset: () => void;
  /** Sets the sequences to where a participant has left them. */
  readonly switchTo: (participantIndex: number) => Promise<void>;
  /** Leaves the sequences beyond every id that they have returned. */
  readonly finish: () => Promise<void>;
};

type Sequence = { readonly oid: number; readonly name: string; readonly step: string };

/** The arguments of `setval`. */
type Position = { readonly value: bigint; readonly isCalled: boolean };

export const noIdRanges: IdRanges = {
  sequences: new Set(),
  reset: () => undefined,
  switchTo: async () => undefined,
  finish: async () => undefined,
};

/** Sets each sequence, and returns its previous value, which is null if it has returned none. */
const switchSql = `select last::text, setval(oid, value, called)
  from (select *, pg_sequence_last_value(oid) as last, set_config('lock_timeout', '1s', true)
    from unnest($1::oid[], $2::int8[], $3::bool[]) as targets (oid, value, called) offset 0) as sequences`;

/** Creates ranges for the ascending sequences that have no cache and enough room. */
export async function createIdRanges(
  observer: ObserverClient,
  participantCount: number,
): Promise<IdRanges> {
  const { sequences, starts } = await readSequences(observer, participantCount);
  if (sequences.length === 0) return noIdRanges;
  const getStart = (participantIndex: number, index: number): Position => {
    const { value = 0n, isCalled = true } = starts[index] ?? {};
    const offset = BigInt(participantIndex * idRangeMax) * BigInt(sequences[index]?.step ?? 1);
    return { value: value + offset, isCalled };
  };
  let positions = new Map<number, readonly Position[]>();
  let owner = 0;
  const getPositions = (participantIndex: number) =>
    positions.get(participantIndex) ??
    sequences.map((_, index) => getStart(participantIndex, index));
  const moveTo = async (participantIndex: number, targets: readonly Position[]) => {
    const lastValues = await setSequences(observer, sequences, targets);
    const reached = getPositions(owner).map((position, index) => {
      const last = lastValues[index];
      if (last === undefined) return position;
      if (last < getStart(owner + 1, index).value) return { value: last, isCalled: true };
      throw new RaceProblem(
        `A call draws ${idRangeMax} or more values from ${sequences[index]?.name}, which is too many for a range of its own. Do not ignore the order of ids.`,
      );
    });
    positions.set(owner, reached);
    owner = participantIndex;
  };
  return {
    sequences: new Set(sequences.map(({ oid }) => oid)),
    reset: () => {
      [positions, owner] = [new Map(), 0];
    },
    switchTo: async (participantIndex) => {
      if (participantIndex !== owner)
        await moveTo(participantIndex, getPositions(participantIndex));
    },
    finish: () =>
      moveTo(
        participantCount,
        getPositions(participantCount).map(({ value }) => ({ value, isCalled: true })),
      ),
  };
}

async function readSequences(observer: ObserverClient, participantCount: number) {
  const { rows } = await observer.query<Sequence & { readonly max: string }>(`
    select seqrelid as oid, seqrelid::regclass::text as name, seqincrement::text as step, seqmax::text as max
    from pg_sequence join pg_class c on c.oid = seqrelid
    where seqincrement > 0 and seqcache = 1 and not seqcycle and relpersistence <> 't' order by 1`);
  const [sequences, starts]: [Sequence[], Position[]] = [[], []];
  for (const sequence of rows) {
    const [state] = (
      await observer.query<{ value: string; isCalled: boolean }>(
        `select last_value::text as value, is_called as "isCalled" from ${sequence.name}`,
      )
    ).rows;
    const room = BigInt(participantCount * idRangeMax) * BigInt(sequence.step);
    if (state === undefined || BigInt(state.value) + room >= BigInt(sequence.max)) continue;
    sequences.push(sequence);
    starts.push({ value: BigInt(state.value), isCalled: state.isCalled });
  }
  return { sequences, starts };
}

async function setSequences(
  observer: ObserverClient,
  sequences: readonly Sequence[],
  targets: readonly Position[],
): Promise<readonly (bigint | undefined)[]> {
  try {
    const { rows } = await observer.query<{ last: string | null }>({
      name: "switch ids",
      text: switchSql,
      values: [
        sequences.map(({ oid }) => oid),
        targets.map(({ value }) => String(value)),
        targets.map(({ isCalled }) => isCalled),
      ],
    });
    return rows.map(({ last }) => (last === null ? undefined : BigInt(last)));
  } catch (error) {
    // The sequence is locked, does not exist, or has a smaller maximum now.
    if (!isServerError(error) || !["55P03", "42P01", "XX000", "22003"].includes(error.code))
      throw error;
    throw new RaceProblem(
      `A call alters or drops a sequence, so it cannot get a range of its own (${error.message}). Do not ignore the order of ids.`,
    );
  }
}
