import assert from 'node:assert/strict';
import { test } from 'node:test';
import {
  endNotice,
  formatScalingTarget,
  isScaledToZero,
  noFormReason,
  rollbackEffect,
  versionState,
  type Rollout,
} from '../src/pages/serving/rollout';

const running: Rollout['deployment'] = { state: 'RUNNING', version: 2, targetVersion: 2, targetReplicas: 1 };
const update: Rollout = { deployment: { ...running, state: 'UPDATING', targetVersion: 3 }, rollbackVersion: 2 };
const canary: Rollout = { ...update, candidate: { version: 3, kind: 'CANARY', percent: 10 } };

test('only a running deployment that needs no replica is scaled to zero', () => {
  assert.ok(isScaledToZero({ ...running, targetReplicas: 0 }));
  assert.ok(!isScaledToZero(running));
  assert.ok(!isScaledToZero({ ...running, state: 'REMOVING', targetReplicas: 0 }));
});

test('a version is a canary, then deploying or withdrawn', () => {
  const states = (rollout: Rollout) => [3, 2, 1].map((version) => versionState({ version }, rollout).state);
  assert.deepEqual(states(canary), ['CANARY', 'serving', 'replaced']);
  assert.deepEqual(states(update), ['deploying', 'serving', 'replaced']);
  assert.deepEqual(states({ deployment: running }), ['withdrawn', 'serving', 'replaced']);
  assert.equal(versionState({ version: 3, end: 'FAILED' }, { deployment: running }).state, 'failed');
});

test('the question before a rollback says which version ends', () => {
  assert.equal(rollbackEffect(canary), 'The canary ends. Version 2 answers all requests.');
  assert.equal(rollbackEffect(update), 'The update to version 3 ends. Version 2 answers all requests.');
  assert.equal(
    rollbackEffect({ deployment: running, rollbackVersion: 1 }),
    'Version 1 replaces version 2, with its own options and token.',
  );
  assert.equal(rollbackEffect({ deployment: running }), undefined);
});

test('a scaling target is a number of requests or a latency', () => {
  const range = { minReplicas: 0, maxReplicas: 8 };
  assert.equal(formatScalingTarget({ ...range, targetOngoing: 1.5 }), '1.5 open requests for each replica');
  assert.equal(formatScalingTarget({ ...range, targetLatencyMillis: 200 }), 'a latency of 200 ms');
});

test('a rollback by a user is no failure, and is not claimed for a version that goes on serving', () => {
  const newest = { version: 3, end: 'ROLLED_BACK_BY_USER' } as const;
  assert.deepEqual(versionState(newest, { deployment: running }), { state: 'rolled back', tone: 'idle' });
  assert.equal(endNotice(newest, { deployment: running })?.title, 'Version 3 was rolled back by a user');
  assert.equal(endNotice({ ...newest, version: 2 }, { deployment: running }), undefined);
  assert.equal(endNotice({ version: 2 }, { deployment: running }), undefined);
});

test('only a deployment without any route is said to have none', () => {
  assert.equal(noFormReason({ version: 1, routes: [] }).title, 'No HTTP routes');
  assert.equal(noFormReason({ version: 1, routes: ['GET /status'] }).title, 'No route fits this form');
  assert.equal(noFormReason({ version: 0, routes: ['POST /label'] }).title, 'No version serves yet');
});
