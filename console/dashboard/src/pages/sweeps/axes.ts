import { formatCount, formatNumber } from '../../text/format';

/** The values of one parameter or of the objective, as the server sends it. */
export interface AxisData {
  column: string;
  name: string;
  log: boolean;
  categories?: string[];
  values: (number | null)[];
}

/** An axis with its scale. A position goes from 0 at the bottom to 1 at the top. */
export interface Axis extends AxisData {
  positionOf: (value: number) => number;
  valueAt: (position: number) => number;
  ticks: number[];
}

/** Whether positive values cover more than three powers of ten, so that a linear scale would hide most of them. */
export function needsLogScale(values: readonly (number | null)[]): boolean {
  const [min, max] = extent(values);
  return min > 0 && max / min > 1000;
}

/** A trial that asks for its parameters declares no scale, so a parameter's values must show it. */
function isSpreadByFactors({ column, values }: AxisData): boolean {
  if (column === 'value') return needsLogScale(values);
  const [min, max] = extent(values);
  const numbers = values.filter((value) => value !== null);
  const inFirstTenth = numbers.filter((value) => value < min + (max - min) / 10);
  return max / min > 100 && inFirstTenth.length > numbers.length / 2;
}

function extent(values: readonly (number | null)[]): [number, number] {
  let [min, max] = [Infinity, -Infinity];
  for (const value of values) if (value !== null) [min, max] = [Math.min(min, value), Math.max(max, value)];
  return min <= max ? [min, max] : [0, 0];
}

const MOST_TICKS = 8;

export function scaled(data: AxisData): Axis {
  const [min, max] = data.categories ? [0, data.categories.length - 1] : extent(data.values);
  const log = !data.categories && min > 0 && (data.log || isSpreadByFactors(data));
  const stretch = log ? Math.log : (value: number) => value;
  const [low, span] = [stretch(min), stretch(max) - stretch(min)];
  const valueAt = (position: number) => (log ? Math.exp(low + position * span) : low + position * span);
  const distinct = [...new Set(data.values.filter((value) => value !== null))].sort((a, b) => a - b);
  const whole = distinct.every(Number.isInteger);
  const between = [0.25, 0.5, 0.75].map(valueAt).map((value) => (whole ? Math.round(value) : value));
  return {
    ...data,
    log,
    positionOf: (value) => (span > 0 ? (stretch(value) - low) / span : 0.5),
    valueAt,
    ticks:
      distinct.length <= MOST_TICKS && (whole || distinct.length < data.values.length)
        ? distinct
        : [min, ...between, max],
  };
}

/** Shows three digits of a tick, or as many as it needs to differ from the other ticks. */
export function tickText(axis: Axis, tick: number): string {
  if (axis.categories) return axis.categories[Math.round(tick)] ?? '';
  if (Number.isInteger(tick)) return formatNumber(tick);
  const rounded = (digits: number) => new Set(axis.ticks.map((each) => each.toPrecision(digits)));
  let digits = 3;
  while (digits < 15 && rounded(digits).size < new Set(axis.ticks).size) digits++;
  const value = Number(tick.toPrecision(digits));
  return digits > 3 ? String(value) : formatNumber(value);
}

/** Whether the worse values of an objective lie at the top of its axis. The best trial comes first. */
export function isWorseAtTop({ values: [best], positionOf }: Axis): boolean {
  return best == null || positionOf(best) <= 0.5;
}

export function shorten(text: string, maxLength: number): string {
  return text.length > maxLength ? `${text.slice(0, maxLength - 1)}…` : text;
}

/** Names only the colours that a plot has. With up to ten values, the best tenth is only the bold trial. */
export function describeColors(withValue: number, failed: number): string {
  return [
    withValue > 0 ? ' The best selected one is bold.' : '',
    withValue > 10 ? ' The best tenth is orange.' : '',
    failed > 0 ? ' Failed ones are red.' : '',
  ].join('');
}

export function describeSample(shown: number, total: number): string {
  return shown < total ? ` It shows ${formatCount(shown)} of ${formatCount(total)} trials.` : '';
}

/** The conditions for `where` that select a part of an axis. Empty if that part has no category. */
export function conditionsFor(axis: Axis, from: number, to: number): string[] {
  const [low, high] = [Math.min(from, to), Math.max(from, to)];
  if (axis.categories) {
    return axis.categories
      .filter((_, index) => axis.positionOf(index) >= low && axis.positionOf(index) <= high)
      .map((category) => `${axis.column}=${category}`);
  }
  const [bottom, top] = [axis.valueAt(low), axis.valueAt(high)];
  const digits = Math.min(15, 3 + Math.max(0, Math.ceil(Math.log10(Math.abs(top / (top - bottom)) || 1))));
  // An end of the axis stays open, so that later trials beyond it are selected too.
  const bound = (position: number) =>
    position <= 0 || position >= 1 ? '' : Number(axis.valueAt(position).toPrecision(digits));
  return high <= 0 || low >= 1 ? [] : [`${axis.column}:${bound(low)}..${bound(high)}`];
}

export function columnOf(condition: string): string {
  return condition.split(/[:=]/, 1)[0] ?? '';
}

/** The ranges of values that conditions select on an axis. Undefined if none names the axis. */
export function rangesOf(axis: AxisData, where: readonly string[]): [number, number][] | undefined {
  const own = where.filter((condition) => columnOf(condition) === axis.column);
  if (own.length === 0) return undefined;
  return own.map((condition) => {
    const operand = condition.slice(axis.column.length + 1);
    if (condition[axis.column.length] === '=') {
      const value = axis.categories ? axis.categories.indexOf(operand) : Number(operand);
      return [value, value];
    }
    const [min, max] = operand.split('..');
    return [min ? Number(min) : -Infinity, max ? Number(max) : Infinity];
  });
}

/** For each trial, whether it meets the conditions on all axes. */
export function selectedTrials(axes: readonly AxisData[], where: readonly string[]): boolean[] {
  const limits = axes.map((axis) => ({ values: axis.values, ranges: rangesOf(axis, where) }));
  return (axes[0]?.values ?? []).map((_, trial) =>
    limits.every(({ values, ranges }) => {
      const value = values[trial];
      return !ranges || (value != null && ranges.some(([min, max]) => value >= min && value <= max));
    }),
  );
}
