import assert from 'node:assert/strict';
import { test } from 'node:test';
import { waitsOf } from '../src/pages/overview/activity';

const names = (cluster: Parameters<typeof waitsOf>[1]) => waitsOf([], cluster).map(({ subject }) => subject?.name);

test('the overview lists waiting tasks, whether or not a job reports a long wait', () => {
  assert.deepEqual(names({ tasksWaiting: 396, waits: [] }), ['396 tasks']);
  const waits = [{ job: 'driver-7', jobName: 'fit', text: 'An actor waits for a GPU.' }];
  assert.deepEqual(names({ tasksWaiting: 1, waits }), ['1 task', 'fit']);
});

test('nothing waits in an idle cluster, or without a cluster', () => {
  assert.deepEqual(names({ tasksWaiting: 0, waits: [] }), []);
  assert.deepEqual(names(undefined), []);
});
