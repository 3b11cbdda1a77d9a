import assert from 'node:assert/strict';
import { test } from 'node:test';
import { earlierTasks } from '../src/pages/sweeps/earlierTasks';

test("a trial's output is sought in the earlier jobs, also under its shorter name", () => {
  const sweep = { name: 'rates', earlierJobs: ['driver-1'] };
  assert.deepEqual(earlierTasks(sweep, 'trial-007'), [
    { job: 'driver-1', task: 'rates/trial-07' },
    { job: 'driver-1', task: 'rates/trial-007' },
  ]);
  assert.deepEqual(earlierTasks(sweep, 'trial-107'), [{ job: 'driver-1', task: 'rates/trial-107' }]);
  assert.deepEqual(earlierTasks({ name: 'rates' }, 'trial-00'), []);
});
