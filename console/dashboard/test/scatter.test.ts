import assert from 'node:assert/strict';
import { test } from 'node:test';
import { scaled } from '../src/pages/sweeps/axes';
import { layOut, trialAt } from '../src/pages/sweeps/scatter';

const loss = scaled({ column: 'value', name: 'loss', log: false, values: [1, 2, 3, 4] });
const rate = scaled({ column: 'config.rate', name: 'rate', log: true, values: [0.01, 0.0001, 1, null] });

void test('a point lies at the labels of its values, and a trial without the parameter has none', () => {
  const { points, xLabels, yLabels } = layOut(rate, loss, 400);
  assert.equal(points[0]?.x.toFixed(3), xLabels.find(({ text }) => text === '0.01')?.at.toFixed(3));
  assert.equal(points[0]?.y, yLabels.find(({ text }) => text === '1')?.at);
  assert.equal(points[3], undefined);
});

void test('the pointer finds a trial only near its point', () => {
  const scatter = layOut(rate, loss, 400);
  const { x, y } = scatter.points[2] ?? assert.fail();
  assert.equal(trialAt(scatter, { x: x - 5, y: y + 5 }), 2);
  assert.equal(trialAt(scatter, { x: x - 20, y }), undefined);
});

void test('a narrow plot leaves out the labels that would overlap', () => {
  const size = scaled({ column: 'config.size', name: 'size', log: false, values: [16, 32, 512, 999] });
  assert.deepEqual(
    layOut(size, loss, 200).xLabels.map(({ text }) => text),
    ['16', '512', '999'],
  );
});

void test('a failed trial lies in a labelled row of its own', () => {
  const { points, yLabels } = layOut(rate, scaled({ ...loss, values: [1, 2, null, null] }), 400);
  assert.equal(points[2]?.y, yLabels.find(({ text }) => text === 'failed')?.at ?? assert.fail());
  assert.ok((points[1]?.y ?? 0) > (points[2]?.y ?? 0) + 20);
  assert.ok(!layOut(rate, loss, 400).yLabels.some(({ text }) => text === 'failed'));
});
