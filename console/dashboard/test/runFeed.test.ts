import assert from 'node:assert/strict';
import { test, type TestContext } from 'node:test';
import type { Schemas } from '../src/api/client';
import { concernsList, concernsRun, followFeed, type RunChanges } from '../src/api/runFeed';

type Part = Schemas['RunChanges'];

const QUIET: Part = { all: false, runs: [], progress: [], next: '' };

/** A follower whose answers the test gives. `answer` returns the number of changes, and the next request's cursor. */
function start(context: TestContext) {
  context.mock.timers.enable({ apis: ['setTimeout'] });
  const requests: { after?: string; resolve: (part: Part) => void; reject: (error: Error) => void }[] = [];
  let changes = 0;
  followFeed({
    read: (after) => new Promise((resolve, reject) => requests.push({ after, resolve, reject })),
    onChanges: () => changes++,
  });
  return async function answer(part: Partial<Part> | Error) {
    if (part instanceof Error) requests.at(-1)?.reject(part);
    else requests.at(-1)?.resolve({ ...QUIET, ...part });
    await new Promise(setImmediate);
    context.mock.timers.tick(5_000);
    return [changes, requests.at(-1)?.after];
  };
}

test('an empty answer moves the cursor, and is no change', async (context) => {
  const answer = start(context);
  assert.deepEqual(await answer({ next: '5', all: true }), [1, '5']);
  assert.deepEqual(await answer({ next: '6' }), [1, '6']);
  assert.deepEqual(await answer({ next: '7', progress: ['a-1'] }), [2, '7']);
});

test('the first failure is a change, and the follower takes a new cursor', async (context) => {
  const answer = start(context);
  await answer({ next: '5', all: true });
  assert.deepEqual(await answer(new Error('down')), [2, undefined]);
  assert.deepEqual(await answer(new Error('down')), [2, undefined]);
  assert.deepEqual(await answer({ next: '9', all: true }), [3, '9']);
});

test('changes concern their own runs, and the lists that may have or do show them', () => {
  const child = { id: 'sweep.s-1', kind: 'sweep', workflow: 'sweep.s', parent: 'a-1' } as const;
  const changes: RunChanges = { all: false, runs: [child], progress: ['b-1'] };
  assert.deepEqual(
    ['sweep.s-1', 'b-1', 'a-1'].map((id) => concernsRun(changes, id)),
    [true, true, false],
  );
  assert.deepEqual(
    [{}, { parent: 'a-1' }, { parent: 'b-1' }, { kind: 'training' }].map((filter) => concernsList(changes, filter)),
    [true, true, false, false],
  );
  assert.ok(concernsList(changes, { workflow: 'b' }, [{ id: 'b-1' }]));
});
