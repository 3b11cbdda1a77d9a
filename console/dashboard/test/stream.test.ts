import assert from 'node:assert/strict';
import { test } from 'node:test';
import { area, axisOfBars, lanes, machineFigures, parts, type Bar, type NodeWork } from '../src/pages/jobs/stream';

const bar = (start: number, millis: number, more?: Partial<Bar>): Bar => ({
  name: 'fit',
  node: 'a',
  state: 'FINISHED',
  start,
  millis,
  waitMillis: 0,
  moveMillis: 0,
  ...more,
});
const node = (hasAllBars: boolean, ...bars: Bar[]): NodeWork => ({
  name: 'a',
  cpus: 2,
  memoryTotalBytes: 0,
  load: [],
  bars,
  hasAllBars,
});
const slice = (from: number, cpuLoad?: number, memoryUsedBytes?: number) => ({
  from,
  to: from + 10,
  computing: from,
  waiting: 0,
  moving: 0,
  cpuLoad,
  memoryUsedBytes,
});

test('tasks share a lane unless they overlap', () => {
  const starts = lanes([bar(10, 5), bar(0, 10), bar(5, 20), bar(15, 1)]).map((lane) => lane.map(({ start }) => start));
  assert.deepEqual(starts, [[0, 10, 15], [5]]);
});

test('the axis of bars leaves out the time for which a node has forgotten tasks', () => {
  const whole = node(true, bar(0, 100));
  assert.deepEqual(axisOfBars([whole, node(true, bar(70, 5))]), { from: 0, to: 100 });
  assert.deepEqual(axisOfBars([whole, node(false, bar(70, 5), bar(80, 5)), node(false)]), { from: 75, to: 100 });
  assert.equal(axisOfBars([node(true)]), undefined);
});

test('a bar is divided into moving, computing and waiting', () => {
  assert.deepEqual(parts(bar(100, 10, { moveMillis: 2, waitMillis: 3 })), [
    { activity: 'moving', start: 100, millis: 2 },
    { activity: 'computing', start: 102, millis: 5 },
    { activity: 'waiting', start: 107, millis: 3 },
  ]);
});

test('an area has a step for each slice', () => {
  const outline = area([slice(0), slice(10)], { from: 0, to: 20 }, ({ computing }) => computing / 40);
  assert.equal(outline, 'M0 1V1.000H0.5000V0.750H1.0000V1Z');
});

test('a machine shows its last figures during the job, and its mean and peak afterwards', () => {
  const load = [slice(0, 1, 900), slice(10, 0.5, 300), slice(20)];
  assert.deepEqual(machineFigures(load, true), { cpu: 0.5, memory: 300 });
  assert.deepEqual(machineFigures(load, false), { cpu: 0.75, memory: 900 });
  assert.equal(machineFigures([slice(0)], true), undefined);
});
