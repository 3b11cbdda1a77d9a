import type { Schemas } from '../../api/client';
import { path } from '../../app/paths';
import type { BarPart } from '../../components';
import { formatCount } from '../../text/format';

export type Run = Schemas['Run'];
export type RunDetails = Schemas['RunDetails'];
export type StepCounts = Schemas['StepCounts'];

export const RUN_STATES: Schemas['RunState'][] = [
  'running',
  'paused',
  'cancelling',
  'succeeded',
  'failed',
  'cancelled',
];

/** In the order in which a bar shows them: the ended ones first. */
export const STEP_STATES: Schemas['StepState'][] = [
  'succeeded',
  'cached',
  'skipped',
  'failed',
  'cancelled',
  'running',
  'retrying',
  'waiting',
  'queued',
];

export function hasEnded(state: Schemas['RunState'] | Schemas['StepState']): boolean {
  return ['succeeded', 'cached', 'skipped', 'failed', 'cancelled'].includes(state);
}

/** The page that says most about a run of this kind. */
export function runLink({ id, kind }: Pick<Run, 'id' | 'kind'>): string {
  return { workflow: path`/runs/${id}`, sweep: path`/sweeps/${id}`, training: path`/training/${id}` }[kind];
}

export function barParts(counts: StepCounts): BarPart[] {
  return STEP_STATES.map((state) => ({
    state,
    count: counts[state] ?? 0,
    tone: state === 'queued' ? 'idle' : undefined,
  }));
}

export function sum(counts: StepCounts, included: (state: Schemas['StepState']) => boolean = () => true): number {
  return STEP_STATES.filter(included).reduce((total, state) => total + (counts[state] ?? 0), 0);
}

/** The state that most needs attention. Undefined if no step has begun. */
export function mostUrgent(counts: StepCounts): Schemas['StepState'] | undefined {
  const order = [
    'failed',
    'retrying',
    'running',
    'waiting',
    'queued',
    'cancelled',
    'succeeded',
    'cached',
    'skipped',
  ] as const;
  return order.find((state) => counts[state]);
}

/** `running` for one step, `3 of 10 failed` for several. */
export function describeCounts(counts: StepCounts): string {
  const state = mostUrgent(counts);
  if (!state) return 'not started';
  const all = sum(counts);
  const some = counts[state] ?? 0;
  if (all === 1) return state;
  return some === all || all >= 1000 ? `${formatCount(some)} ${state}` : `${some} of ${all} ${state}`;
}

/** Checks the text of a form's field. The text itself is sent, so that large numbers keep their digits. */
export function jsonField(form: FormData, name: string): string {
  const text = textField(form, name) || 'null';
  try {
    JSON.parse(text);
  } catch (error) {
    throw new Error(`This is not JSON: ${(error as Error).message}. A text needs double quotes.`, { cause: error });
  }
  return text;
}

export function textField(form: FormData, name: string): string {
  const value = form.get(name);
  return typeof value === 'string' ? value.trim() : '';
}
