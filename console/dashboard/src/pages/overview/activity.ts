import type { Schemas } from '../../api/client';
import { get } from '../../api/useGet';
import { path } from '../../app/paths';
import type { FeedItem } from '../../components';
import { plural, toMillis } from '../../text/format';
import { describeAwaitedRun, FOLDED, formatStep, runLink } from '../runs/run';

export const MAX_SHOWN = 6;
/** A list of runs says what they wait for only for this many. */
export const MAX_EXAMINED = 100;

export interface ActiveRun {
  run: Schemas['Run'];
  progress?: Schemas['RunProgress'];
}

export function runSubject(run: Schemas['Run']) {
  return { name: run.id, kind: run.kind, to: runLink(run) };
}

/** The newest runs that have not ended; those that are shown as running, with their steps. */
export async function loadActiveRuns(signal: AbortSignal): Promise<{ items: ActiveRun[]; total: number }> {
  const { items, total } = await get(
    '/api/v1/runs',
    { query: { state: ['running', 'paused', 'cancelling'], limit: MAX_EXAMINED } },
    signal,
  );
  const withProgress = async (run: Schemas['Run'], index: number): Promise<ActiveRun> =>
    run.kind === 'workflow' && index < MAX_SHOWN
      ? { run, progress: await get('/api/v1/runs/{id}/progress', { path: { id: run.id }, query: FOLDED }, signal) }
      : { run };
  return { items: await Promise.all(items.map(withProgress)), total };
}

function describeWait({ for: awaited, detail, name, steps, poll }: Schemas['RunWait']): string {
  const object = {
    resources: 'resources',
    signal: `the signal ${detail}`,
    timer: 'a timer',
    pool: `a slot of ${detail}`,
    retry: 'a retry',
    run: describeAwaitedRun(poll),
  }[awaited];
  return steps === 1
    ? `The step ${formatStep(name)} waits for ${object}.`
    : `${plural(steps, 'step')} named ${formatStep(name)} wait for ${object}.`;
}

/** Each wait for resources, and then the longest wait of each run, the oldest run first. */
export function waitsOf(runs: ActiveRun[], resourceWaits: Schemas['ResourceWait'][]): FeedItem[] {
  const ofJobs = resourceWaits.map(({ job, jobName, text }): FeedItem => ({
    tone: 'warn',
    subject: { name: jobName, kind: 'job', to: path`/jobs/${job}` },
    text,
  }));
  const ofRuns = runs.toReversed().flatMap(({ run, progress }): FeedItem[] => {
    const subject = runSubject(run);
    const wait = progress?.waits[0];
    if (run.state === 'paused' || run.note)
      return [{ tone: 'warn', subject, text: run.note ?? 'The run is paused.', time: run.since }];
    return wait ? [{ tone: 'warn', subject, text: describeWait(wait), time: wait.since }] : [];
  });
  return [...ofJobs, ...ofRuns];
}

/** The latest failed runs and jobs, the newest first. */
export function failuresOf(runs: Schemas['Run'][], jobs: Schemas['Job'][]): FeedItem[] {
  return [
    ...runs.map((run) => ({ subject: runSubject(run), text: run.error ?? run.note, time: run.since })),
    ...jobs.map(({ id, name, cause, started, ended }) => ({
      subject: { name, kind: 'job', to: path`/jobs/${id}` },
      text: cause,
      time: ended ?? started,
    })),
  ]
    .sort((a, b) => toMillis(b.time) - toMillis(a.time))
    .slice(0, MAX_SHOWN)
    .map((failure) => ({ ...failure, tone: 'bad' }));
}
