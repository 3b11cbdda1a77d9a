import type { Schemas } from '../../api/client';
import { path } from '../../app/paths';
import type { BarPart } from '../../components';
import { formatCount, formatDateTime, formatShare, formatWord } from '../../text/format';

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

/** `load!when` becomes `load (when)`: the engine marks the parts that it adds to a step. */
export const formatStep = (name: string) =>
  name.replace(/\/?!(\w+)/g, (_, part: string) => ` (${formatWord(part).toLowerCase()})`).trim();

/** Leaves out the frames of the engine, which say nothing about a failed command. */
export const withoutEngineFrames = (stack: string) =>
  stack.replace(/\n\tat ([^(\n]*\/)?io\.mobula\.(workflow|run|python)\..*/g, '');

/** A Python error begins with its message. Removes that message if the traceback has it too. */
export function withoutRepeatedMessage(error: string): string {
  const start = error.indexOf('\nTraceback (most recent call last):');
  const traceback = error.slice(start + 1);
  return start > 0 && traceback.includes(error.slice(0, start)) ? traceback : error;
}

/** The table of a run's steps with this name. */
export const stepsLink = (run: Run, name: string) => path`/runs/${run.id}?tab=steps&name=${name}`;

/** The number of steps in each state. Steps that a person has marked are counted apart from those that have run. */
export function barParts(counts: StepCounts, { done = 0, skipped = 0 }: Schemas['MarkCounts'] = {}): BarPart[] {
  const marks: StepCounts = { succeeded: done, skipped };
  return [
    ...STEP_STATES.map((state): BarPart => ({
      state,
      count: (counts[state] ?? 0) - (marks[state] ?? 0),
      tone: state === 'queued' ? 'idle' : undefined,
    })),
    { state: formatMark('done'), count: done },
    { state: formatMark('skipped'), count: skipped },
  ];
}

export const formatMark = (mark: Schemas['StepMark']) => `marked as ${mark}`;

/** The entry of a step that did not run does not say its kind. */
export const kindOfStep = ({ fileKind, kind }: Schemas['Step']) => fileKind ?? (kind === 'skipped' ? undefined : kind);

/** The word for a step's badge. A mark or an answer says more than the state. */
export const stateOf = (step: Schemas['Step']) => (step.mark ? formatMark(step.mark) : (step.answer ?? step.state));

export function sum(counts: StepCounts, included: (state: Schemas['StepState']) => boolean = () => true): number {
  return STEP_STATES.filter(included).reduce((total, state) => total + (counts[state] ?? 0), 0);
}

/** The state that most needs attention. Undefined if no step has begun. */
function mostUrgent(counts: StepCounts): Schemas['StepState'] | undefined {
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
function describeCounts(counts: StepCounts): string {
  const state = mostUrgent(counts);
  if (!state) return 'not started';
  const all = sum(counts);
  const some = counts[state] ?? 0;
  if (all === 1) return state;
  return some === all || all >= 1000 ? `${formatCount(some)} ${state}` : `${some} of ${all} ${state}`;
}

/** Steps of one name, as the grid and the progress count them. */
export interface CountedSteps {
  states: StepCounts;
  answers?: Schemas['AnswerCounts'];
  marks?: Schemas['MarkCounts'];
}

/** `rejected` for one approval, `1 rejected, 2 approved` for several. */
export function describeAnswers({ approved = 0, rejected = 0 }: Schemas['AnswerCounts'], steps: number): string {
  return Object.entries({ rejected, approved })
    .filter(([, count]) => count > 0)
    .map(([answer, count]) => (steps > 1 ? `${formatCount(count)} ${answer}` : answer))
    .join(', ');
}

/** `marked as done` for one step, `2 of 10 marked` for several. */
function describeMarks({ done = 0, skipped = 0 }: Schemas['MarkCounts'], steps: number): string {
  return steps > 1 ? `${formatShare(done + skipped, steps)} marked` : formatMark(done ? 'done' : 'skipped');
}

/**
 * The most urgent state and its description. An approval shows its answer, because both answers let it succeed.
 * A marked step has not done its work, so it never shows as a success.
 */
export function outcomeOf({ states, answers, marks }: CountedSteps = { states: {} }) {
  const state = mostUrgent(states);
  if (marks && (state === 'succeeded' || state === 'cached' || state === 'skipped'))
    return { state: 'marked' as const, text: describeMarks(marks, sum(states)) };
  if (state !== 'succeeded' || !answers) return { state, text: describeCounts(states) };
  return { state: answers.rejected ? ('rejected' as const) : state, text: describeAnswers(answers, sum(states)) };
}

/** Names an execution of a run by its number, which also counts those that a replay has copied. */
export function formatExecution({ replayOf }: Pick<RunDetails, 'replayOf'>, number: number): string {
  const retry = number - (replayOf?.copiedExecutions ?? 0);
  if (replayOf && retry < 0) return number === 0 ? replayOf.run : `${replayOf.run}, execution ${number + 1}`;
  return retry > 0 ? `Retry ${retry}` : replayOf ? 'Replay' : 'First execution';
}

/** Asks for the steps as their author has written them: a wait is one step, and a timeout is the failure of its step. */
export const FOLDED = { fold: true };

/** `a run of extract` */
export const describeAwaitedRun = (poll?: Schemas['RunPoll']) =>
  poll?.workflow ? `a run of ${poll.workflow}` : 'another run';

export const workflowLink = (name: string) => path`/workflows/${name}`;

/** For answers about registered workflows: a registration reloads them, and no change of a run does. */
export const ON_REGISTRATION = { follows: () => false };

export const formatVersion = (version: number | undefined) => (version === undefined ? undefined : `v${version}`);

/**
 * `2026-03-01` or `2026-03-01 02:30`, in the zone of the run's schedule.
 * All other times are in the browser's zone, so a time that differs from it gets its offset: `2026-03-01 02:30 UTC+1`.
 */
export function formatRunDate(date: string): string {
  const full = date.slice(0, 19).replace('T', ' ');
  const short = full.replace(/( 00:00)?:00$/, '');
  if (!short.includes(' ') || full === formatDateTime(date)) return short;
  const offset = /[+-][\d:]+$/.exec(date.slice(19))?.[0] ?? '';
  return `${short} UTC${offset.replace(/^(.)0/, '$1').replace(/:00$/, '')}`;
}

export function textField(form: FormData, name: string): string {
  const value = form.get(name);
  return typeof value === 'string' ? value.trim() : '';
}
