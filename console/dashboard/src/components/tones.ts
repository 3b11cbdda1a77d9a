/** The meaning of a colour: ended well, working, needs attention, failed, or none of these. */
export type Tone = 'good' | 'busy' | 'warn' | 'bad' | 'idle';

const states: Record<Exclude<Tone, 'idle'>, string[]> = {
  good: [
    'succeeded',
    'completed',
    'cached',
    'finished',
    'done',
    'delivered',
    'alive',
    'up',
    'healthy',
    'ready',
    'available',
    'placed',
    'created',
    'ok',
    'allowed',
    'approved',
  ],
  busy: ['running', 'active', 'starting', 'deploying', 'updating', 'fetching'],
  warn: [
    'waiting',
    'pending',
    'delayed',
    'queued',
    'blocked',
    'paused',
    'retrying',
    'restarting',
    'draining',
    'stalled',
    'stopping',
    'cancelling',
    'suspect',
    'silent',
    'degraded',
    'rejected',
    'marked',
    'warning',
    'warn',
  ],
  bad: [
    'failed',
    'error',
    'dead',
    'lost',
    'crashed',
    'diverged',
    'unhealthy',
    'unreachable',
    'timed',
    'stuck',
    'denied',
    'refused',
    'infeasible',
  ],
};

/** The tone of a state, judged by its first word: `WAITING_FOR_SIGNAL` has the tone of `waiting`. */
export function toneOf(state: string): Tone {
  const word = /^[A-Z]?[a-z]+|^[A-Z]+/.exec(state)?.[0].toLowerCase() ?? '';
  return (Object.keys(states) as (keyof typeof states)[]).find((tone) => states[tone].includes(word)) ?? 'idle';
}
