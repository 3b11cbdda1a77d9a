import assert from 'node:assert/strict';
import { test } from 'node:test';
import { keyLink, printable } from '../src/pages/keys/keys';

test('a key is shown on one line, in its own script', () => {
  assert.equal(printable('a\nb\u001b\u202e 田中 🛒'), 'a\\nb\\u001b\\u202e 田中 🛒');
});

test('the link of a key keeps all its characters', () => {
  const key = ' a/../b?c=d&e#f+%20\n';
  const query = new URL(keyLink({ namespace: 'default', name: 'eu/carts' }, key), 'http://localhost').searchParams;
  assert.deepEqual([query.get('name'), query.get('key')], ['eu/carts', key]);
});
