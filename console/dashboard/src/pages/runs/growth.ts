import type { Schemas } from '../../api/client';

type Timeline = Schemas['RunTimeline'];

/** Like the server, the page shortens a wait that is longer than this and than the axis before it. */
const MIN_BREAK_MILLIS = 10_000;
const PARTS_PER_BREAK = 8;

/** The timeline of a run in which nothing has happened for this time since the server sent it. */
export function grow(timeline: Timeline, elapsedMillis: number): Timeline {
  if (!timeline.ongoing || elapsedMillis <= 0) return timeline;
  const axis = growAxis(timeline, elapsedMillis);
  const items = timeline.items.map((row) => ({
    ...row,
    spans: row.spans?.map((span) =>
      span.open ? { ...span, toMillis: axis.lengthMillis, durationMillis: span.durationMillis + elapsedMillis } : span,
    ),
  }));
  return { ...timeline, ...axis, items };
}

function growAxis({ ongoing, lengthMillis, breaks }: Timeline, elapsedMillis: number) {
  const last = breaks.at(-1);
  if (ongoing === 'waits' && last?.toMillis === lengthMillis)
    return {
      lengthMillis,
      breaks: [...breaks.slice(0, -1), { ...last, durationMillis: last.durationMillis + elapsedMillis }],
    };
  if (ongoing === 'tasks' || elapsedMillis <= Math.max(MIN_BREAK_MILLIS, lengthMillis))
    return { lengthMillis: lengthMillis + elapsedMillis, breaks };
  const toMillis = lengthMillis + Math.ceil(lengthMillis / PARTS_PER_BREAK);
  return {
    lengthMillis: toMillis,
    breaks: [...breaks, { fromMillis: lengthMillis, toMillis, durationMillis: elapsedMillis }],
  };
}
