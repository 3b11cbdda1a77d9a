import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { test } from 'node:test';
import { assetLink, describeRange, metadataOf, notesOf, shellWord, type Version } from '../src/pages/assets/asset';

const NAMES = ['s3://a/b c?d=e&f#g', '..', '100%+', "it's $HOME; `x` *", '<img src=x>'];

test('the link to an asset keeps any name', () => {
  for (const name of NAMES) {
    const url = new URL(assetLink(name), 'http://localhost');
    assert.deepEqual([url.pathname, url.searchParams.get('name')], ['/data/asset', name]);
  }
});

test('a name is one word of a command', () => {
  assert.equal(shellWord('shop.orders'), 'shop.orders');
  for (const name of NAMES)
    assert.equal(execFileSync('sh', ['-c', `printf '[%s]' ${shellWord(name)}`], { encoding: 'utf8' }), `[${name}]`);
});

test('notes give the reasons, and then the checks that only warn', () => {
  const checks: Version['checks'] = [
    { name: 'large', level: 'warn', passed: false },
    { name: 'sorted', level: 'warn', passed: true },
    { name: 'unique', level: 'block', passed: false },
  ];
  const latest = { version: '1', recordedAt: '', inputs: {}, metadata: {}, checks };
  assert.deepEqual(
    notesOf({ reasons: [{ kind: 'checkFailed', subject: 'unique' }, { kind: 'tooOld' }], latest }, 7_200_000),
    ["check 'unique' has failed", 'it is older than 2 h', "check 'large' warns"],
  );
  assert.deepEqual(notesOf({ reasons: [{ kind: 'tooOld', subject: 'it lacks 1 of 2 partitions' }] }), [
    'it lacks 1 of 2 partitions',
  ]);
});

test('changed code is named only if no other reason says what differs', () => {
  const code = { kind: 'codeChanged', subject: 'etl' } as const;
  assert.match(notesOf({ reasons: [code] }).join(), /other code/);
  assert.deepEqual(notesOf({ reasons: [code, { kind: 'stepChanged', subject: 'a: file a.py has changed' }] }), [
    'a: file a.py has changed',
  ]);
});

test('a range names the states that it has', () => {
  const none = { fresh: 0, stale: 0, blocked: 0, missing: 0 };
  assert.equal(describeRange({ from: 'a', to: 'a', counts: { ...none, stale: 1 } }), 'a: stale');
  assert.equal(
    describeRange({ from: 'a', to: 'z', counts: { ...none, fresh: 1666, blocked: 1 } }),
    'a to z: 1,666 fresh, 1 blocked',
  );
});

test("the metadata of folders and models gets plain words, and a user's stays as it is", () => {
  const model = { 'mobula.model': 'true', 'metric.auc': '0.71', 'folder.files': '1200', 'folder.bytes': '2048' };
  assert.deepEqual(metadataOf({ metadata: model }), [
    ['auc', '0.71'],
    ['Files', '1,200'],
    ['Size', '2 KiB'],
  ]);
  const own = { 'metric.auc': '0.71', 'folder.bytes': 'many', rows: '007' };
  assert.deepEqual(metadataOf({ metadata: own }), Object.entries(own));
});
