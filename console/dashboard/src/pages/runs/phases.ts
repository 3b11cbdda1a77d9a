import type { Schemas } from '../../api/client';
import { formatDuration } from '../../text/format';

type Span = NonNullable<Schemas['TimelineRow']['spans']>[number];

/**
 * In the order in which a folded row stacks them, from the bottom. The labels name kinds of time and not states,
 * because a bar stays when its step has ended.
 */
export const PHASES = {
  running: 'Run time',
  brief: 'Queue and brief run',
  waiting: 'Wait time',
  queued: 'Queue time',
} as const;
export const phases = Object.keys(PHASES) as (keyof typeof PHASES)[];

export function describeSpan({ phase, durationMillis, open, failed }: Span): string {
  return `${PHASES[phase]}: ${formatDuration(durationMillis)}${open ? ' so far' : ''}${failed ? ', failed' : ''}`;
}
