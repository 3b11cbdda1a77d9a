import assert from 'node:assert/strict';
import { test, type TestContext } from 'node:test';
import { followFeed } from '../src/api/runFeed';

/** A follower whose answers the test gives. `answer` returns the number of changes, and the next request's cursor. */
function start(context: TestContext) {
  context.mock.timers.enable({ apis: ['setTimeout'] });
  const quiet = { events: [] as string[], next: 0, more: false, gap: false };
  const requests: { after?: number; resolve: (part: typeof quiet) => void; reject: (error: Error) => void }[] = [];
  let changes = 0;
  followFeed({
    read: (after) => new Promise((resolve, reject) => requests.push({ after, resolve, reject })),
    isHidden: () => false,
    onChange: () => changes++,
  });
  return async function answer(part: Partial<typeof quiet> | Error) {
    if (part instanceof Error) requests.at(-1)?.reject(part);
    else requests.at(-1)?.resolve({ ...quiet, ...part });
    await new Promise(setImmediate);
    context.mock.timers.tick(5_000);
    return [changes, requests.at(-1)?.after];
  };
}

test('the first cursor, events and gaps are changes, and an empty answer is none', async (context) => {
  const answer = start(context);
  assert.deepEqual(await answer({ next: 5 }), [1, 5]);
  assert.deepEqual(await answer({ next: 6 }), [1, 6]);
  assert.deepEqual(await answer({ next: 7, events: ['a'] }), [2, 7]);
  assert.deepEqual(await answer({ next: 8, gap: true }), [3, 8]);
});

test('a reconnect, and skipped events, count as a change once there is a new cursor', async (context) => {
  const answer = start(context);
  await answer({ next: 5 });
  assert.deepEqual(await answer(new Error('down')), [1, undefined]);
  assert.deepEqual(await answer({ next: 9 }), [2, 9]);
  assert.deepEqual(await answer({ next: 10, events: ['a'], more: true }), [3, undefined]);
  assert.deepEqual(await answer({ next: 20 }), [4, 20]);
});
