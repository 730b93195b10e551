export type ScheduleStep = { readonly schedule: string; readonly step: number };

/** Formats a step as a URL fragment, without the `#`. */
export function formatStepFragment({ schedule, step }: ScheduleStep): string {
  return `${schedule}:${step}`;
}

/** Parses `name:step`. Returns undefined for any other fragment. */
export function parseStepFragment(fragment: string): ScheduleStep | undefined {
  const [, schedule, step] = /^([a-z][a-z0-9-]{0,99}):(\d{1,4})$/.exec(fragment) ?? [];
  return schedule === undefined ? undefined : { schedule, step: Number(step) };
}
