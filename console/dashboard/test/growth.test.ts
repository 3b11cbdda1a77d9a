import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { Schemas } from '../src/api/client';
import { grow } from '../src/pages/runs/growth';

function timeline(ongoing?: 'tasks' | 'waits'): Schemas['RunTimeline'] {
  const span = { phase: 'waiting', fromMillis: 0, toMillis: 800, durationMillis: 800, failed: false } as const;
  const spans = [false, true].map((open) => ({ ...span, open }));
  const items = [{ title: 'a', steps: 1, spans }];
  return { retry: 0, startedAt: '', lengthMillis: 800, breaks: [], ongoing, items, total: 1 };
}

const ends = ({ items }: Schemas['RunTimeline']) =>
  items[0]?.spans?.map((span) => [span.toMillis, span.durationMillis]);

test('only the open spans of a live run grow', () => {
  assert.deepEqual(grow(timeline(), 60_000), timeline());
  assert.deepEqual(ends(grow(timeline('tasks'), 60_000)), [
    [800, 800],
    [60_800, 60_800],
  ]);
  assert.equal(grow(timeline('waits'), 2_000).lengthMillis, 2_800);
});

test('a long wait becomes a break, which keeps its width', () => {
  const later = grow(grow(timeline('waits'), 60_000), 1_000);
  assert.deepEqual(later.breaks, [{ fromMillis: 800, toMillis: 900, durationMillis: 61_000 }]);
  assert.deepEqual(ends(later), [
    [800, 800],
    [900, 61_800],
  ]);
});
