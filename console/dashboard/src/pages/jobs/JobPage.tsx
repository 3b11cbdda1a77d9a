import { api, type Schemas } from '../../api/client';
import { useGet } from '../../api/useGet';
import { setQuery } from '../../app/router';
import { ActionButton, Card, Code, Elapsed, Facts, Loaded, Notice, Page, StateBadge, Tabs } from '../../components';
import { formatDateTime } from '../../text/format';
import { isDriverId, nodeLink } from '../cluster/links';
import { JobLog, TaskLog } from '../logs/logs';
import { ActorTable } from './ActorTable';
import { Ending } from './Ending';
import { GroupTable } from './GroupTable';
import { JobProgress } from './JobProgress';
import { ObjectTable } from './ObjectTable';
import { TaskTable } from './TaskTable';

type Job = Schemas['Job'];

/** The outcome of a program may arrive a moment after the news that it has left. */
const hasOutcome = ({ ended, state }: Job) => ended !== undefined && state !== 'ENDED';

export function JobPage({ id }: { id: string }) {
  const job = useGet('/api/v1/jobs/{id}', { path: { id } }, { until: hasOutcome });
  const driver = job.data?.driver ?? id;
  if (job.error?.status === 404 && isDriverId(driver)) return <UnlistedProgram driver={driver} />;
  return (
    <Page
      title={job.data?.name ?? id}
      parents={[{ label: 'Jobs', to: '/jobs' }]}
      badge={
        job.data && (
          <>
            <StateBadge state={job.data.state} />
            <span className="muted">
              <Elapsed from={job.data.started} to={job.data.ended} />
            </span>
          </>
        )
      }
      actions={job.data?.state === 'RUNNING' && <Actions job={job.data} />}
    >
      <Loaded of={job}>{(data) => <Details job={data} />}</Loaded>
    </Page>
  );
}

/** The cluster forgets a program with the node to which it connected. Its work stays on the other nodes. */
function UnlistedProgram({ driver }: { driver: string }) {
  const scope = { job: driver };
  return (
    <Page title={driver} parents={[{ label: 'Jobs', to: '/jobs' }]}>
      <Notice tone="idle" title="The program is not connected">
        This page shows what the nodes still have of its work.
      </Notice>
      <Tabs
        tabs={[
          { id: 'progress', label: 'Progress', content: <JobProgress key={driver} id={driver} /> },
          { id: 'output', label: 'Task output', content: <TaskLog id={driver} /> },
          { id: 'tasks', label: 'Tasks', content: <TaskTable scope={scope} /> },
          { id: 'actors', label: 'Actors', content: <ActorTable scope={scope} /> },
        ]}
      />
    </Page>
  );
}

function Actions({ job: { id, name, kind, driver } }: { job: Job }) {
  return (
    <>
      {driver && (
        <button type="button" className="button" onClick={() => setQuery({ explain: driver })}>
          Explain
        </button>
      )}
      <ActionButton
        danger
        label="Stop"
        role="runner"
        disabledBecause={
          kind === 'ATTACHED' ? 'This program was started outside the cluster. Stop it there.' : undefined
        }
        confirm={{
          title: `Stop ${name}?`,
          body: 'The program is asked to end, and killed after 10 seconds. Its tasks and actors end too, except detached ones.',
        }}
        action={() => api.POST('/api/v1/jobs/{id}/stop', { params: { path: { id } } })}
      />
    </>
  );
}

function Details({ job }: { job: Job }) {
  const cluster = useGet('/api/v1/cluster', {}, { enabled: job.state === 'RUNNING' });
  const waits = cluster.data?.waits.filter((wait) => wait.job === job.driver) ?? [];
  const scope = { job: job.id };
  const progress = (
    <>
      <JobProgress key={job.id} id={job.id} />
      <About job={job} />
    </>
  );
  return (
    <>
      <Ending job={job} />
      {waits.map((wait, index) => (
        <Notice key={index} tone="warn">
          <span className="wrap">{wait.text}</span>
        </Notice>
      ))}
      <Tabs
        tabs={[
          { id: 'progress', label: 'Progress', content: progress },
          job.kind === 'SUBMITTED' && { id: 'log', label: 'Log', content: <JobLog id={job.id} /> },
          { id: 'tasks', label: 'Tasks', content: <TaskTable scope={scope} /> },
          { id: 'output', label: 'Task output', content: <TaskLog id={job.id} /> },
          { id: 'actors', label: 'Actors', content: <ActorTable scope={scope} /> },
          { id: 'objects', label: 'Objects', content: <ObjectTable scope={scope} /> },
          { id: 'groups', label: 'Groups', content: <GroupTable scope={scope} /> },
        ]}
      />
    </>
  );
}

function About({ job }: { job: Job }) {
  return (
    <Card>
      <Facts
        facts={{
          Started: formatDateTime(job.started),
          [job.kind === 'SUBMITTED' ? 'Node' : 'Connected through']: nodeLink(job.node),
          'Exit code': job.exitCode,
          Id: job.id,
        }}
      />
      {job.command && <Code text={job.command} maxHeight={120} />}
    </Card>
  );
}
