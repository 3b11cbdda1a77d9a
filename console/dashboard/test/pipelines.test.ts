import assert from 'node:assert/strict';
import { test } from 'node:test';
import { controlName, formJson, type Field } from '../src/pages/runs/formValue';
import {
  barParts,
  formatExecution,
  formatRunDate,
  formatStep,
  outcomeOf,
  withoutRepeatedMessage,
} from '../src/pages/runs/run';
import { describeItems, describeSource, nextTrigger, scheduledTime } from '../src/pages/triggers/schedule';
import { endedByTime, hoursOf, slowestFirst, stepNames } from '../src/pages/workflows/grid';
import { formatDateTime } from '../src/text/format';
import { indentJson } from '../src/text/json';

function submit(given: Partial<Field>, typed: string): string {
  const field: Field = { name: 'a', type: 'record', required: true, choices: [], fields: [] };
  const form = new FormData();
  form.set(controlName(['a']), typed);
  return formJson({ ...field, fields: [{ ...field, ...given }] }, form);
}

test('the next times of a trigger look like the causes of its firings', () => {
  assert.equal(scheduledTime('2026-03-29T01:00:00Z', { zone: 'Europe/Berlin' }), 'Sun 2026-03-29 03:00 +02:00');
  assert.equal(scheduledTime('2026-03-29T01:00:05Z', { zone: 'America/St_Johns' }), 'Sat 2026-03-28 22:30:05 -02:30');
  for (const zone of ['UTC', 'Z'])
    assert.equal(scheduledTime('2026-03-29T00:00:00Z', { zone }), 'Sun 2026-03-29 00:00 UTC');
});

test('a Python error loses its first line only if the traceback repeats it', () => {
  const traceback = 'Traceback (most recent call last):\n  File "a.py", line 1\nKeyError: 7';
  assert.equal(withoutRepeatedMessage(`KeyError: 7\n${traceback}`), traceback);
  for (const error of ['KeyError: 7', `KeyError: 7\n${traceback.slice(0, 40)}…`])
    assert.equal(withoutRepeatedMessage(error), error);
});

test('a form keeps all digits of numbers and all characters of texts', () => {
  assert.equal(submit({ type: 'integer' }, ' 9007199254740993 '), '{"a": 9007199254740993}');
  assert.equal(submit({ type: 'list' }, '[0.10000000000000000001]'), '{"a": [0.10000000000000000001]}');
  assert.deepEqual(JSON.parse(submit({ type: 'text' }, ' <b>", "b": 007 ')), { a: ' <b>", "b": 007 ' });
});

test('the grid names hours only if a day has several', () => {
  assert.deepEqual(hoursOf(['2026-03-01', '2026-03-01 01:30 UTC+1']), ['2026-03-01 00', '2026-03-01 01']);
  assert.equal(hoursOf(['2026-03-01 02:00', '2026-03-01 02:00', '2026-03-02 03:00']), undefined);
});

test('a form refuses what it would have to guess', () => {
  assert.throws(() => submit({ type: 'number' }, '1,200'), /a must be a number/);
  assert.throws(() => submit({ type: 'integer' }, '1.5'), /a must be a whole number/);
  assert.throws(() => submit({ type: 'any' }, '1, "b": 2'), /a is not JSON/);
});

test('an empty optional field is left out, unless the user has cleared a default text', () => {
  assert.equal(submit({ type: 'boolean', required: false }, ''), '{}');
  assert.equal(submit({ type: 'text', required: false }, ''), '{}');
  assert.equal(submit({ type: 'text', required: false, fallback: '"x"' }, ''), '{"a": ""}');
});

test('a default keeps its line ends until the user changes it', () => {
  const field = { type: 'text', required: false, fallback: '"a\\r\\nb"' } as const;
  assert.equal(submit(field, 'a\nb'), '{"a": "a\\r\\nb"}');
  assert.equal(submit(field, 'a\nc'), '{"a": "a\\nc"}');
});

test('an indented value keeps its digits and its texts', () => {
  const value = { a: [1, { b: null }], 'c": {': ' [,\\', d: [], e: {} };
  assert.equal(indentJson(JSON.stringify(value)), JSON.stringify(value, null, 2));
  assert.equal(indentJson('[9007199254740993, 0.10]'), '[\n  9007199254740993,\n  0.10\n]');
  assert.equal(indentJson('["cut, here '), '[\n  "cut, here ');
});

test('the chart of durations shows the dates of the grid', () => {
  const dates = ['2026-01-15T23:30:00-11:00', '2026-01-16T02:30:00+14:00', '2026-01-14T12:00:00Z'];
  const ended = endedByTime(dates.map((date) => ({ run: { state: 'failed' as const, date, startedAt: date } })));
  assert.deepEqual([...ended.keys()].map(formatDateTime), [
    '2026-01-14 12:00:00',
    '2026-01-15 23:30:00',
    '2026-01-16 02:30:00',
  ]);
});

test('the date of a run stays in the zone of its schedule, and names one that differs from the browser', (context) => {
  const zone = process.env.TZ;
  context.after(() => (zone === undefined ? delete process.env.TZ : (process.env.TZ = zone)));
  process.env.TZ = 'Europe/Berlin';
  assert.equal(formatRunDate('2026-03-01T00:00:00+09:00'), '2026-03-01');
  assert.equal(formatRunDate('2026-03-01T10:00:00+01:00'), '2026-03-01 10:00');
  assert.equal(formatRunDate('2026-03-01T10:00:00-08:00'), '2026-03-01 10:00 UTC-8');
  assert.equal(formatRunDate('2026-03-01T10:00:00+05:30'), '2026-03-01 10:00 UTC+5:30');
  assert.equal(formatRunDate('2026-03-01T00:00:30Z'), '2026-03-01 00:00:30 UTC');
});

test('approvals show their answers, unless other steps of their name need attention', () => {
  assert.deepEqual(outcomeOf({ states: { succeeded: 1 }, answers: { rejected: 1 } }), {
    state: 'rejected',
    text: 'rejected',
  });
  const answers = { approved: 2, rejected: 1 };
  assert.equal(outcomeOf({ states: { succeeded: 3 }, answers }).text, '1 rejected, 2 approved');
  assert.equal(outcomeOf({ states: { succeeded: 3, waiting: 1 }, answers }).text, '1 of 4 waiting');
});

test('a replay counts only its own retries', () => {
  const replayOf = { run: 'a-1', from: 'load', copiedExecutions: 2, exists: true };
  assert.deepEqual(
    [0, 1, 2, 3].map((number) => formatExecution({ replayOf }, number)),
    ['a-1', 'a-1, execution 2', 'Replay', 'Retry 1'],
  );
  assert.equal(formatExecution({}, 1), 'Retry 1');
});

test('the chart prefers a step that is always slow to one that was slow once', () => {
  const run = (durations: Record<string, number>) => ({
    steps: {
      idleMillis: 0,
      nameCount: 2,
      cells: Object.entries(durations).map(([name, durationMillis]) => ({
        name,
        durationMillis,
        states: {},
        attempts: 1,
      })),
    },
  });
  const runs = [run({ weekly: 90, load: 5 }), run({ weekly: 0, load: 4 }), run({ weekly: 0, load: 6 })];
  assert.deepEqual(slowestFirst(['weekly', 'load'], runs), ['load', 'weekly']);
});

test('the next run of a workflow is that of the active trigger which fires first', () => {
  const paused = { paused: true, nextTimes: [] };
  const onEvent = { paused: false, nextTimes: [] };
  const late = { paused: false, nextTimes: ['2026-03-15T00:00:00Z'] };
  const early = { paused: false, nextTimes: ['2026-03-01T00:00:00Z'] };
  assert.equal(nextTrigger([paused, onEvent, late, early]), early);
  assert.equal(nextTrigger([paused, onEvent]), onEvent);
  assert.equal(nextTrigger([paused]), paused);
});

test('a step that only some runs have keeps its place in the grid', () => {
  const run = (...names: string[]) => ({
    steps: {
      idleMillis: 0,
      nameCount: names.length,
      cells: names.map((name) => ({ name, states: {}, attempts: 1 })),
    },
  });
  assert.deepEqual(stepNames([run('read', 'check'), {}, run('read', 'load', 'report')]), [
    'read',
    'check',
    'load',
    'report',
  ]);
});

test('the dates of a backfill are described from its fields', () => {
  const times = { cron: '0 0 * * *', zone: 'UTC', range: 'from 2026-03-01 to 2026-03-03', newestFirst: true };
  assert.equal(describeItems({ items: '', times }), 'daily at 00:00 (UTC) from 2026-03-01 to 2026-03-03, newest first');
  assert.equal(describeItems({ items: 'partitions a to c' }), 'partitions a to c');
});

test('common cron expressions are shown in words, and all others as they are', () => {
  const common = {
    '30 2 * * *': 'daily at 02:30',
    '5 * * * *': 'hourly at minute 5',
    '0 7 * * mon-fri': 'Monday to Friday at 07:00',
    '0 8 * * 7': 'every Sunday at 08:00',
    '0 8 * * TUE': 'every Tuesday at 08:00',
    '0 0 1 * *': 'day 1 of the month at 00:00',
  };
  const trigger = (cron: string) => ({ source: 'the words of the server', zone: 'UTC', cron });
  for (const [cron, words] of Object.entries(common)) assert.equal(describeSource(trigger(cron)), `${words} (UTC)`);
  for (const cron of ['0 0 1 * 1', '0 * * * 1', '*/7 * * * *', '0 8,9 * * *', '0 0 1 1 *', '0 0 2 * * *', '@daily'])
    assert.equal(describeSource(trigger(cron)), 'the words of the server');
  assert.equal(describeSource({ ...trigger('0 6 * * *'), unless: 'a fired' }), 'daily at 06:00 (UTC), unless a fired');
  assert.equal(describeSource({ source: 'cron 0 6 * * * (UTC)', zone: 'UTC' }), 'cron 0 6 * * * (UTC)');
});

test('a marked step never shows as a success, and hides no failure', () => {
  assert.deepEqual(outcomeOf({ states: { succeeded: 1 }, marks: { done: 1 } }), {
    state: 'marked',
    text: 'marked as done',
  });
  const marks = { done: 1, skipped: 1 };
  assert.equal(outcomeOf({ states: { succeeded: 9, skipped: 1 }, marks }).text, '2 of 10 marked');
  assert.equal(outcomeOf({ states: { succeeded: 1, skipped: 1, failed: 1 }, marks }).state, 'failed');
  assert.deepEqual(
    barParts({ succeeded: 9, skipped: 1 }, marks).flatMap(({ state, count }) => (count ? `${count} ${state}` : [])),
    ['8 succeeded', '1 marked as done', '1 marked as skipped'],
  );
});

test('the parts that the engine adds to a step are shown in words', () => {
  assert.deepEqual(['load!when', 'ready[3]/!pause'].map(formatStep), ['load (when)', 'ready[3] (pause)']);
});
