import { isWorseAtTop, shorten, tickText, type Axis } from './axes';

export const HEIGHT = 216;
const TOP = 8;
const BOTTOM = 28;
/** The room for the row of failed trials, beyond the worst value. */
const FAILED_ROW = 22;
/** The room beside the first and the last value, for their labels. */
const SIDE = 24;
const CHARACTER_WIDTH = 6.5;
const MAX_POINTER_DISTANCE = 10;

export interface Point {
  x: number;
  y: number;
}

interface Label {
  at: number;
  text: string;
}

/** The places in a plot of the objective against one parameter, in pixels. */
export interface Scatter {
  left: number;
  /** One for each trial; undefined if the trial lacks the parameter. */
  points: (Point | undefined)[];
  xLabels: Label[];
  yLabels: Label[];
}

/** The trials without a value have failed. They get a row of their own. */
export function layOut(parameter: Axis, objective: Axis, width: number): Scatter {
  const hasFailed = objective.values.includes(null);
  const failedY = isWorseAtTop(objective) ? TOP : HEIGHT - BOTTOM;
  const room = hasFailed ? FAILED_ROW : 0;
  const top = failedY === TOP ? TOP + room : TOP;
  const yOf = (value: number) => top + (1 - objective.positionOf(value)) * (HEIGHT - TOP - BOTTOM - room);
  const yLabels = objective.ticks.map((tick) => ({ at: yOf(tick), text: tickText(objective, tick) }));
  if (hasFailed) yLabels.unshift({ at: failedY, text: 'failed' });
  const left = 8 + Math.max(0, ...yLabels.map(widthOf));
  const side = Math.max(SIDE, parameter.categories ? (width - left) / parameter.categories.length / 2 : 0);
  const xOf = (value: number) => left + side + parameter.positionOf(value) * (width - left - 2 * side);
  const xLabels = parameter.ticks.map((tick) => {
    const text = tickText(parameter, tick);
    return {
      at: xOf(tick),
      text: parameter.categories ? shorten(text, Math.floor((2 * side) / CHARACTER_WIDTH) - 1) : text,
    };
  });
  const points = parameter.values.map((setting, trial) => {
    const value = objective.values[trial];
    return setting === null ? undefined : { x: xOf(setting), y: value == null ? failedY : yOf(value) };
  });
  return { left, points, xLabels: withoutOverlaps(xLabels, widthOf), yLabels: withoutOverlaps(yLabels, () => 10) };
}

function widthOf(label: Label): number {
  return label.text.length * CHARACTER_WIDTH;
}

function withoutOverlaps(labels: Label[], sizeOf: (label: Label) => number): Label[] {
  const kept: Label[] = [];
  for (const label of labels) {
    const last = kept.at(-1);
    if (!last || Math.abs(label.at - last.at) > (sizeOf(label) + sizeOf(last)) / 2 + 4) kept.push(label);
  }
  return kept;
}

/** The index of the trial under the pointer. Of trials at one place, it is the first. */
export function trialAt({ points }: Scatter, pointer: Point): number | undefined {
  let [nearest, least] = [undefined as number | undefined, MAX_POINTER_DISTANCE];
  points.forEach((point, trial) => {
    const distance = point ? Math.hypot(point.x - pointer.x, point.y - pointer.y) : Infinity;
    if (distance < least) [nearest, least] = [trial, distance];
  });
  return nearest;
}
