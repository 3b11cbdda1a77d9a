import assert from 'node:assert/strict';
import { test, type TestContext } from 'node:test';
import { Poller, retryMillis } from '../src/api/poller';

/** A started poller whose requests, clock and visibility the test controls. It stops polling at the value `last`. */
function start(context: TestContext) {
  context.mock.timers.enable({ apis: ['setTimeout', 'Date'] });
  const requests: { resolve: (value: string) => void; reject: (error: Error) => void }[] = [];
  const seen: string[] = [];
  const tab = { hidden: false };
  const poller = new Poller<string>({
    load: () => new Promise((resolve, reject) => requests.push({ resolve, reject })),
    pauseMillis: (value) => (value === 'last' ? undefined : 1000),
    isHidden: () => tab.hidden,
    onValue: (value) => seen.push(value),
    onError: (error) => seen.push(`error: ${error.message}`),
  });
  poller.refresh();
  async function answer(value: string | Error) {
    if (value instanceof Error) requests.at(-1)?.reject(value);
    else requests.at(-1)?.resolve(value);
    await new Promise(setImmediate);
  }
  return { poller, requests, seen, tab, answer, pass: (millis: number) => context.mock.timers.tick(millis) };
}

test('a refresh during a request waits for its end', async (context) => {
  const { poller, requests, answer } = start(context);
  poller.refresh();
  poller.refresh();
  assert.equal(requests.length, 1);
  await answer('a');
  assert.equal(requests.length, 2);
});

test('a hidden tab sends nothing until it is shown again', async (context) => {
  const { poller, requests, tab, answer, pass } = start(context);
  await answer('a');
  tab.hidden = true;
  pass(60_000);
  assert.equal(requests.length, 1);
  tab.hidden = false;
  poller.resume();
  assert.equal(requests.length, 2);
});

test('polling recovers after a failure and ends at a final value', async (context) => {
  const { requests, seen, answer, pass } = start(context);
  await answer(new Error('down'));
  pass(retryMillis(1));
  await answer('last');
  pass(60_000);
  assert.deepEqual([seen, requests.length], [['error: down', 'last'], 2]);
});

test('many changes cause one load, after the pause', async (context) => {
  const { poller, requests, answer, pass } = start(context);
  await answer('last');
  poller.refreshIf(() => false, 1000);
  pass(60_000);
  poller.refreshIf(() => true, 1000);
  pass(1);
  await answer('last');
  assert.equal(requests.length, 2);
  for (let change = 0; change < 9; change++) {
    poller.refreshIf(() => true, 1000);
    pass(100);
  }
  assert.equal(requests.length, 2);
  pass(100);
  await answer('last');
  pass(60_000);
  assert.equal(requests.length, 3);
});

test('a change during a request is tested against its answer', async (context) => {
  const { poller, requests, answer, pass } = start(context);
  poller.refreshIf((value) => value === 'last', 1000);
  await answer('last');
  pass(1000);
  assert.equal(requests.length, 2);
});

test('an answer after the stop is ignored', async (context) => {
  const { poller, seen, answer } = start(context);
  poller.stop();
  await answer('late');
  assert.deepEqual(seen, []);
});
