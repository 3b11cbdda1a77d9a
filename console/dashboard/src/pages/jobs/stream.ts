import type { Schemas } from '../../api/client';

export type NodeWork = Schemas['NodeWork'];
export type Bar = Schemas['TaskBar'];
type Slice = NodeWork['load'][number];

/** Times in milliseconds since 1970. */
export interface Axis {
  from: number;
  to: number;
}

export const ACTIVITIES = ['computing', 'moving', 'waiting'] as const;
export type Activity = (typeof ACTIVITIES)[number];

const end = (bar: Bar) => bar.start + bar.millis;

export function axisOfLoad(nodes: NodeWork[]): Axis | undefined {
  const load = nodes[0]?.load ?? [];
  const [first, last] = [load[0], load.at(-1)];
  return first && last && { from: first.from, to: last.to };
}

/** Begins where no node lacks a bar, because a gap must mean that nothing ran. */
export function axisOfBars(nodes: NodeWork[]): Axis | undefined {
  const bars = nodes.flatMap((node) => node.bars);
  if (bars.length === 0) return undefined;
  const to = Math.max(...bars.map(end));
  const cuts = nodes.filter((node) => !node.hasAllBars).map((node) => Math.min(...node.bars.map(end)));
  const from = Math.max(Math.min(...bars.map((bar) => bar.start)), ...cuts.filter((cut) => cut < to));
  return { from, to: Math.max(to, from + 1) };
}

/** Puts each bar into the first lane that is free at its start. */
export function lanes(bars: Bar[]): Bar[][] {
  const all: Bar[][] = [];
  for (const bar of [...bars].sort((a, b) => a.start - b.start)) {
    const free = all.find((lane) => end(lane.at(-1) ?? bar) <= bar.start);
    if (free) free.push(bar);
    else all.push([bar]);
  }
  return all;
}

/** The nodes record only the sum of each part, so the order within a bar is always the same. */
export function parts(bar: Bar): { activity: Activity; start: number; millis: number }[] {
  const computing = Math.max(0, bar.millis - bar.moveMillis - bar.waitMillis);
  return [
    { activity: 'moving' as const, start: bar.start, millis: bar.moveMillis },
    { activity: 'computing' as const, start: bar.start + bar.moveMillis, millis: computing },
    { activity: 'waiting' as const, start: end(bar) - bar.waitMillis, millis: bar.waitMillis },
  ].filter((part) => part.millis > 0);
}

/** The number of tasks in this activity and in those that are drawn below it. */
export function stacked(slice: Slice, activity: Activity): number {
  return ACTIVITIES.slice(0, ACTIVITIES.indexOf(activity) + 1).reduce((sum, below) => sum + slice[below], 0);
}

/** The outline of steps above the bottom of a square from 0 to 1. */
export function area(load: Slice[], axis: Axis, height: (slice: Slice) => number): string {
  const x = (time: number) => ((time - axis.from) / (axis.to - axis.from)).toFixed(4);
  const steps = load.map((slice) => `V${(1 - Math.min(1, height(slice))).toFixed(3)}H${x(slice.to)}`);
  return `M0 1${steps.join('')}V1Z`;
}

/** The last figures while the job works. Afterwards the mean load of the CPUs, and the most memory. */
export function machineFigures(load: Slice[], isAtWork: boolean): { cpu: number; memory: number } | undefined {
  const known = load.filter((slice) => slice.cpuLoad !== undefined);
  const shown = isAtWork ? known.slice(-1) : known;
  if (shown.length === 0) return undefined;
  return {
    cpu: shown.reduce((sum, slice) => sum + (slice.cpuLoad ?? 0), 0) / shown.length,
    memory: Math.max(...shown.map((slice) => slice.memoryUsedBytes ?? 0)),
  };
}
