const DAYS = ['Sunday', 'Monday', 'Tuesday', 'Wednesday', 'Thursday', 'Friday', 'Saturday', 'Sunday'];

const isNumber = (field: string) => /^\d+$/.test(field);

interface Source {
  source: string;
  zone: string;
  cron?: string;
  unless?: string;
}

/** The source of a trigger, with a common cron expression in words. Any other source stays as it is. */
export function describeSource({ source, zone, cron, unless }: Source): string {
  const times = cron && describeCron(cron);
  return times ? `${times} (${zone})${unless ? `, unless ${unless}` : ''}` : source;
}

interface Items {
  items: string;
  times?: { cron: string; zone: string; range: string; newestFirst: boolean };
}

/** The dates of a backfill, with a common cron expression in words. */
export function describeItems({ items, times }: Items): string {
  const words = times && describeCron(times.cron);
  return words ? `${words} (${times.zone}) ${times.range}${times.newestFirst ? ', newest first' : ''}` : items;
}

function describeCron(cron: string): string | undefined {
  const [minute = '', hour = '', day = '', month, weekday = '', ...more] = cron.trim().split(/\s+/);
  const days = describeDays(day, weekday.toUpperCase());
  if (!days || !isNumber(minute) || month !== '*' || more.length > 0) return undefined;
  if (isNumber(hour)) return `${days} at ${hour.padStart(2, '0')}:${minute.padStart(2, '0')}`;
  return hour === '*' && days === 'daily' ? `hourly at minute ${minute}` : undefined;
}

function describeDays(day: string, weekday: string): string | undefined {
  if (day !== '*') return isNumber(day) && weekday === '*' ? `day ${day} of the month` : undefined;
  if (weekday === '*') return 'daily';
  if (weekday === '1-5' || weekday === 'MON-FRI') return 'Monday to Friday';
  const name = DAYS.find((one, number) => weekday === String(number) || weekday === one.slice(0, 3).toUpperCase());
  return name && `every ${name}`;
}

/** The trigger that tells a workflow's next run: one with a problem, else the first to fire. A paused one only if all are. */
export function nextTrigger<T extends { paused: boolean; problem?: string; nextTimes: string[] }>(
  triggers: readonly T[],
): T | undefined {
  const active = triggers.filter((trigger) => !trigger.paused);
  const due = ({ nextTimes: [next] }: T) => (next ? Date.parse(next) : Number.MAX_VALUE);
  return active.find((trigger) => trigger.problem) ?? active.sort((a, b) => due(a) - due(b))[0] ?? triggers[0];
}

/** `Sun 2026-03-29 03:00 +02:00`, in the schedule's zone. The server writes the cause of a firing in this form. */
export function scheduledTime(time: string, { zone }: { zone: string }): string {
  const offset = offsetAt(new Date(time), zone);
  const local = new Date(Date.parse(time) - Date.parse(`1970-01-01T00:00${offset}`));
  const text = local.toISOString().slice(0, 19).replace('T', ' ').replace(/:00$/, '');
  return `${local.toUTCString().slice(0, 3)} ${text} ${offset.replace('+00:00', 'UTC')}`;
}

function offsetAt(time: Date, timeZone: string): string {
  try {
    return /[+-]\d\d:\d\d/.exec(time.toLocaleString('en', { timeZone, timeZoneName: 'longOffset' }))?.[0] ?? '+00:00';
  } catch {
    // Browsers do not know every zone that Java does.
    return '+00:00';
  }
}
