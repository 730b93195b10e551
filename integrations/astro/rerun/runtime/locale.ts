type Arguments = readonly unknown[];

/** Gives a script the locale and the time zone of a run, instead of the reader's. */
export function fixLocale(): void {
  for (const name of Object.getOwnPropertyNames(Intl))
    if (Reflect.get(Intl, name).supportedLocalesOf) mapArguments(Intl, name, addDefaults);
  for (const { prototype } of [Number, BigInt, Array])
    mapArguments(prototype, "toLocaleString", addDefaults);
  for (const name of ["toLocaleLowerCase", "toLocaleUpperCase"])
    mapArguments(String.prototype, name, addDefaults);
  mapArguments(String.prototype, "localeCompare", ([other, ...rest]) => [
    other,
    ...addDefaults(rest),
  ]);
  fixDates();
}

function fixDates(): void {
  const dates = Date.prototype;
  for (const name of Object.getOwnPropertyNames(dates)) {
    if (/^[gs]etUTC/.test(name))
      Reflect.set(dates, name.replace("UTC", ""), Reflect.get(dates, name));
    if (name.startsWith("toLocale")) mapArguments(dates, name, addDefaults);
  }
  dates.getTimezoneOffset = () => 0;
  for (const name of ["toString", "toDateString", "toTimeString"] as const)
    dates[name] = () => {
      throw new Error(`Date's ${name} depends on the browser. Use toISOString`);
    };
  mapArguments(Date, "parse", ([text]) => [toUtcText(String(text))]);
  mapArguments(globalThis, "Date", (args) =>
    args.length > 1
      ? [Reflect.apply(Date.UTC, Date, args)]
      : args.map((value) => (typeof value === "string" ? toUtcText(value) : value)),
  );
}

function addDefaults([locale = "en-US", options = {}]: Arguments): Arguments {
  return [locale, Object.assign({ timeZone: "UTC" }, options)];
}

/** Replaces a function or a constructor with one that first converts its arguments. */
function mapArguments(owner: object, name: string, convert: (args: Arguments) => Arguments): void {
  const proxy = new Proxy<() => unknown>(Reflect.get(owner, name), {
    apply: (target, self, args) => Reflect.apply(target, self, convert(args)),
    construct: (target, args, subclass) => Reflect.construct(target, convert(args), subclass),
  });
  Reflect.set(owner, name, proxy);
}

function toUtcText(text: string): string {
  const match = /^\d{4}(?:-\d\d){0,2}([T ]\d\d:[\d:.]+(Z|[+-]\d\d:\d\d)?)?$/.exec(text);
  if (match === null)
    throw new Error(`browsers do not agree on the date "${text}". Write it as YYYY-MM-DD`);
  const [, time, zone] = match;
  return text.replace(" ", "T") + (time && !zone ? "Z" : "");
}
