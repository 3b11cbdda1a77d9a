import assert from 'node:assert/strict';
import { test } from 'node:test';
import { describeSpan } from '../src/pages/runs/phases';

test('only an open bar of the timeline says that it goes on', () => {
  const span = {
    phase: 'running',
    fromMillis: 0,
    toMillis: 800,
    durationMillis: 800,
    open: false,
    failed: false,
  } as const;
  assert.equal(describeSpan(span), 'Run time: 800 ms');
  assert.equal(describeSpan({ ...span, phase: 'waiting' }), 'Wait time: 800 ms');
  assert.equal(describeSpan({ ...span, failed: true }), 'Run time: 800 ms, failed');
  assert.equal(describeSpan({ ...span, open: true }), 'Run time: 800 ms so far');
});
