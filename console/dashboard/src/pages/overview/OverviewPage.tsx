import type { ReactNode } from 'react';
import type { Schemas } from '../../api/client';
import { concernsList } from '../../api/runFeed';
import { get, useGet } from '../../api/useGet';
import { usePoll, type Polled } from '../../api/usePoll';
import { route, type Area } from '../../app/area';
import { Link, path } from '../../app/router';
import { useSession } from '../../app/session';
import { Elapsed, Empty, Feed, Loaded, Page, Section, Stat, StateBar, Stats, Table, Tag } from '../../components';
import { formatCount, formatShare, formatWord } from '../../text/format';
import { Capacity, ClusterProblems } from '../cluster/Capacity';
import { LatestEvents } from '../logs/EventsPage';
import { failuresOf, MAX_EXAMINED, MAX_SHOWN, runSubject, waitsOf, type ActiveRun } from './activity';
import { History } from './History';
import { barParts, FOLDED } from '../runs/run';

export const overview: Area = {
  label: 'Overview',
  icon: 'overview',
  key: 'o',
  routes: [route('/', () => <OverviewPage />)],
};

function OverviewPage() {
  const { embedded } = useSession();
  const onCluster = { enabled: !embedded };
  const cluster = useGet('/api/v1/cluster', {}, onCluster);
  const runs = usePoll('active runs', loadActiveRuns, {
    everyMillis: 3000,
    follows: (changes, shown) =>
      concernsList(
        changes,
        {},
        shown?.items.flatMap(({ run }) => (run.kind === 'workflow' ? [run] : [])),
      ),
    until: ({ items }) => !items.some(({ progress }) => progress?.provisional),
  });
  const jobs = useGet('/api/v1/jobs', { query: { state: 'RUNNING', limit: MAX_SHOWN } }, onCluster);
  const failedRuns = useGet('/api/v1/runs', { query: { state: ['failed'], limit: MAX_SHOWN } });
  const failedJobs = useGet(
    '/api/v1/jobs',
    { query: { state: 'FAILED', limit: MAX_SHOWN } },
    { ...onCluster, everyMillis: 5000 },
  );
  const lostJobs = useGet(
    '/api/v1/jobs',
    { query: { state: 'LOST', limit: MAX_SHOWN } },
    { ...onCluster, everyMillis: 5000 },
  );
  const serving = useGet('/api/v1/serving', {}, { ...onCluster, everyMillis: 10_000 });
  const deployments = serving.data?.deployments ?? [];
  const active = runs.data?.items ?? [];
  const total = (runs.data?.total ?? 0) + (jobs.data?.total ?? 0) + deployments.length;
  const waits = waitsOf(active, cluster.data);
  const waitsHint = [
    waits.length > MAX_SHOWN && formatShare(MAX_SHOWN, waits.length),
    (runs.data?.total ?? 0) > MAX_EXAMINED && `among the newest ${MAX_EXAMINED} runs`,
  ];
  const lists = (
    <>
      <Link to="/runs">All runs</Link>
      {!embedded && <span className="muted">·</span>}
      {!embedded && <Link to="/jobs">All jobs</Link>}
    </>
  );

  return (
    <Page title="Overview" subtitle={embedded && 'Runs of programs on this machine, without a cluster'}>
      {embedded ? (
        <RunCounts />
      ) : (
        <Loaded of={cluster}>
          {(summary) => (
            <>
              <ClusterProblems cluster={summary} />
              <Capacity cluster={summary} />
            </>
          )}
        </Loaded>
      )}
      <div className="columns">
        <Section title="Running" hint={total > 0 && formatCount(total)} actions={lists} of={either(runs, jobs)} flush>
          {() => (
            <Running
              runs={active.slice(0, MAX_SHOWN)}
              jobs={jobs.data?.items ?? []}
              deployments={deployments.slice(0, MAX_SHOWN)}
            />
          )}
        </Section>
        <Section title="Waiting" hint={waitsHint.filter(Boolean).join(' ')} of={either(runs, cluster)} flush>
          {() => (
            <Feed
              items={waits.slice(0, MAX_SHOWN)}
              empty={
                <Empty title="Nothing waits">Work that waits for resources, a signal or a timer appears here.</Empty>
              }
            />
          )}
        </Section>
      </div>
      <div className="columns">
        <Section title="Latest failures" of={either(failedRuns, failedJobs)} flush>
          {() => (
            <Feed
              items={failuresOf(
                failedRuns.data?.items ?? [],
                [failedJobs, lostJobs].flatMap(({ data }) => data?.items ?? []),
              )}
              empty={<Empty title="Nothing has failed" />}
            />
          )}
        </Section>
        {!embedded && <LatestEvents title="Latest events" />}
      </div>
      <History cluster={cluster.data} />
    </Page>
  );
}

/** The newest runs that have not ended; those that are shown as running, with their steps. */
async function loadActiveRuns(signal: AbortSignal): Promise<{ items: ActiveRun[]; total: number }> {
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

/** For a section with two sources: waits for both, and shows one if the other has failed. */
function either(first: Polled<unknown>, second: Polled<unknown>): Polled<unknown> {
  const loading = first.loading || second.loading;
  // Without an answer there is no warning in the section, so half of the data would look like all of it.
  const lacksAnswer = [first, second].some(({ data, error }) => data === undefined && error?.unanswered);
  return {
    loading,
    data: loading || lacksAnswer ? undefined : (first.data ?? second.data),
    error: first.error ?? second.error,
  };
}

function RunCounts() {
  const counts = useGet('/api/v1/run-counts', {});
  return (
    <Loaded of={counts}>
      {({ states }) => (
        <Stats>
          {['running', 'paused', 'succeeded', 'failed', 'cancelled'].map((state) => (
            <Stat
              key={state}
              label={formatWord(state)}
              value={formatCount(states[state] ?? 0)}
              to={path`/runs?state=${state}`}
            />
          ))}
        </Stats>
      )}
    </Loaded>
  );
}

interface RunningRow {
  name: string;
  kind: string;
  to: string;
  since?: string;
  steps?: ReactNode;
}

interface RunningProps {
  runs: ActiveRun[];
  jobs: Schemas['Job'][];
  deployments: Schemas['Deployment'][];
}

function Running({ runs, jobs, deployments }: RunningProps) {
  const { embedded } = useSession();
  const rows: RunningRow[] = [
    ...runs.map(({ run, progress }) => ({
      ...runSubject(run),
      since: run.startedAt,
      steps: progress && <StateBar parts={barParts(progress.states)} />,
    })),
    ...jobs.map(({ id, name, started }) => ({ name, kind: 'job', to: path`/jobs/${id}`, since: started })),
    ...deployments.map(({ name }) => ({ name, kind: 'deployment', to: path`/serving/${name}` })),
  ];
  return (
    <Table
      label="Runs, jobs and deployments"
      rows={rows}
      rowKey={(row) => row.to}
      rowLink={(row) => row.to}
      columns={[
        { header: 'Name', grow: true, cell: (row) => row.name },
        { header: 'Kind', cell: (row) => <Tag>{row.kind}</Tag> },
        { header: 'Steps', wideOnly: true, cell: (row) => row.steps },
        { header: 'Duration', numeric: true, cell: (row) => row.since && <Elapsed from={row.since} /> },
      ]}
      empty={
        <Empty title="No active runs or jobs" command={embedded ? undefined : 'mobula submit app.py'}>
          {embedded
            ? 'Start a workflow or a saved sweep in a program.'
            : 'Submit a Python script or a jar, or start a program with MOBULA_ADDRESS set.'}
        </Empty>
      }
    />
  );
}
