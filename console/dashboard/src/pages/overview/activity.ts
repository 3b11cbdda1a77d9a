import type { Schemas } from '../../api/client';
import { path } from '../../app/paths';
import type { FeedItem } from '../../components';
import { plural, toMillis } from '../../text/format';
import { describeAwaitedRun, formatStep, runLink } from '../runs/run';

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

/**
 * The number of waiting tasks, each long wait for resources, and then the longest wait of each run, the oldest run
 * first. Tasks in a queue that moves, or behind their dependencies, appear only in the number.
 */
export function waitsOf(
  runs: ActiveRun[],
  cluster?: Pick<Schemas['ClusterSummary'], 'tasksWaiting' | 'waits'>,
): FeedItem[] {
  const ofTasks: FeedItem[] = cluster?.tasksWaiting
    ? [
        {
          tone: 'idle',
          subject: { name: plural(cluster.tasksWaiting, 'task'), kind: 'cluster', to: '/tasks?task-internal=shown' },
          text: 'Waiting for resources, an actor, arguments or a retry.',
        },
      ]
    : [];
  const ofJobs = (cluster?.waits ?? []).map(({ job, jobName, text }): FeedItem => ({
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
  return [...ofTasks, ...ofJobs, ...ofRuns];
}

/** The latest failed runs, and failed or lost jobs, the newest first. */
export function failuresOf(runs: Schemas['Run'][], jobs: Schemas['Job'][]): FeedItem[] {
  return [
    ...runs.map((run) => ({ subject: runSubject(run), text: run.error ?? run.note, time: run.since })),
    ...jobs.map(({ id, name, state, cause, started, ended }) => ({
      subject: { name, kind: 'job', to: path`/jobs/${id}` },
      text: state === 'LOST' ? `The program was lost: ${cause}` : cause,
      time: ended ?? started,
    })),
  ]
    .sort((a, b) => toMillis(b.time) - toMillis(a.time))
    .slice(0, MAX_SHOWN)
    .map((failure) => ({ ...failure, tone: 'bad' }));
}
