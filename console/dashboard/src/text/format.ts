/** Shown in place of an absent value. */
export const ABSENT = '–';

const whole = new Intl.NumberFormat('en-US', { maximumFractionDigits: 0 });
const significant = new Intl.NumberFormat('en-US', { maximumSignificantDigits: 4 });

/** `12,345` */
export function formatCount(count: number | undefined): string {
  return count === undefined ? ABSENT : whole.format(count);
}

/** `2 of 5`, or `2` if the whole is not known. */
export function formatShare(part: number, all: number | undefined): string {
  return all === undefined ? formatCount(part) : `${formatCount(part)} of ${formatCount(all)}`;
}

/** `1 task`, `2 tasks` */
export function plural(count: number, noun: string, many = `${noun}s`): string {
  return `${formatCount(count)} ${count === 1 ? noun : many}`;
}

/** A measured value with four significant digits: `0.9731`, `12,346`, `1.5e-5`. */
export function formatNumber(value: number | null | undefined): string {
  if (value == null) return ABSENT;
  if (!Number.isFinite(value)) return String(value);
  const size = Math.abs(value);
  if (size !== 0 && (size < 1e-3 || size >= 1e9))
    return value
      .toExponential(2)
      .replace(/\.?0+e/, 'e')
      .replace('e+', 'e');
  return size >= 1000 ? whole.format(value) : significant.format(value);
}

/** `0.5` becomes `50%`. */
export function formatPercent(share: number | undefined): string {
  if (share === undefined || !Number.isFinite(share)) return ABSENT;
  return share > 0 && share < 0.01 ? '<1%' : `${Math.round(share * 100)}%`;
}

/** `512 B`, `1.5 MiB`, `24 GiB` */
export function formatBytes(bytes: number | undefined): string {
  if (bytes === undefined) return ABSENT;
  const units = ['B', 'KiB', 'MiB', 'GiB', 'TiB', 'PiB'];
  let value = bytes;
  let unit = 0;
  for (; value >= 1023.5 && unit < units.length - 1; unit++) value /= 1024;
  return `${Number(value.toFixed(value < 100 && unit > 0 ? 1 : 0))} ${units[unit]}`;
}

/** `0.42 ms`, `350 ms`, `4.2 s`, `3 min 20 s`, `2 h 5 min`, `3 d 4 h` */
export function formatDuration(millis: number | undefined): string {
  if (millis === undefined) return ABSENT;
  if (millis < 10) return `${Number(Math.max(0, millis).toPrecision(2))} ms`;
  if (millis < 999.5) return `${Math.round(millis)} ms`;
  if (millis < 9950) return `${Number((millis / 1000).toFixed(1))} s`;
  const seconds = Math.round(millis / 1000);
  if (seconds < 60) return `${seconds} s`;
  if (seconds < 3600) return twoUnits(seconds, 60, 'min', 's');
  if (seconds < 86_400) return twoUnits(Math.floor(seconds / 60), 60, 'h', 'min');
  return twoUnits(Math.floor(seconds / 3600), 24, 'd', 'h');
}

function twoUnits(amount: number, ratio: number, large: string, small: string): string {
  const rest = amount % ratio;
  return `${Math.floor(amount / ratio)} ${large}${rest === 0 ? '' : ` ${rest} ${small}`}`;
}

/** A time as RFC 3339 text or as milliseconds since 1970. */
export type Instant = string | number;

export function toMillis(time: Instant): number {
  return typeof time === 'number' ? time : Date.parse(time);
}

/** `just now`, `5 min ago`, `in 2 h` */
export function formatAgo(time: Instant, now: number): string {
  const seconds = Math.trunc((now - toMillis(time)) / 1000);
  const size = Math.abs(seconds);
  if (size < 2) return 'just now';
  const [length, unit] = size < 60 ? [1, 's'] : size < 3600 ? [60, 'min'] : size < 86_400 ? [3600, 'h'] : [86_400, 'd'];
  const amount = `${Math.floor(size / length)} ${unit}`;
  return seconds > 0 ? `${amount} ago` : `in ${amount}`;
}

const twoDigits = (value: number) => String(value).padStart(2, '0');

/** `14:03:09`, in the browser's time zone */
export function formatClock(time: Instant): string {
  const date = new Date(toMillis(time));
  return [date.getHours(), date.getMinutes(), date.getSeconds()].map(twoDigits).join(':');
}

/** `2026-03-01 14:03:09`, in the browser's time zone */
export function formatDateTime(time: Instant): string {
  const date = new Date(toMillis(time));
  return `${date.getFullYear()}-${twoDigits(date.getMonth() + 1)}-${twoDigits(date.getDate())} ${formatClock(time)}`;
}

/** `TIMED_OUT`, `timed-out` and `timedOut` become `Timed out`. */
export function formatWord(constant: string): string {
  const words = constant
    .replace(/([a-z])([A-Z])/g, '$1 $2')
    .replace(/[_-]/g, ' ')
    .toLowerCase();
  return words.charAt(0).toUpperCase() + words.slice(1);
}

/** A user's name without the prefix of single sign-on. */
export function formatUser(user: string): string {
  return user.replace(/^oidc:/, '');
}
