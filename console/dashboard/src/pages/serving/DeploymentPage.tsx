import { api, type Schemas } from '../../api/client';
import { useGet } from '../../api/useGet';
import { Link, navigate, path, useQueryParam } from '../../app/router';
import { useSession } from '../../app/session';
import {
  ActionButton,
  Ago,
  Card,
  Empty,
  LineChart,
  Loaded,
  Notice,
  Page,
  Stat,
  StateBadge,
  Stats,
  Table,
} from '../../components';
import { ABSENT, formatCount, formatDuration, toMillis } from '../../text/format';
import { endNotice, isScaledToZero, versionState } from './rollout';
import { RolloutActions } from './RolloutActions';
import { CandidateNotice, DecisionCard, RuleCard } from './RolloutCards';
import { DeploymentBadge, formatRate, formatVersion, trafficColumns } from './ServingPage';
import { TryCard } from './TryCard';

type Details = Schemas['DeploymentDetails'];
type Interval = Schemas['TrafficInterval'];

/** The names of the actors of a deployment's replicas begin with this. */
const actorPrefix = (deployment: string) => `replica ${deployment}#`;

export function DeploymentPage({ name }: { name: string }) {
  const [minutes, setMinutes] = useQueryParam('minutes', '15');
  const details = useGet(
    '/api/v1/deployments/{name}',
    { path: { name }, query: { minutes: Number(minutes) } },
    { keepPrevious: true },
  );
  const deployment = details.data?.deployment;

  async function remove() {
    await api.DELETE('/api/v1/deployments/{name}', { params: { path: { name } } });
    navigate('/serving');
  }

  return (
    <Page
      title={name}
      parents={[{ label: 'Serving', to: '/serving' }]}
      badge={deployment && <DeploymentBadge deployment={deployment} />}
      subtitle={
        deployment && (
          <span className="wrap">{`Version ${formatVersion(deployment)} · ${deployment.type.startsWith('io.mobula.python.') ? 'Python' : deployment.type}`}</span>
        )
      }
      actions={
        deployment && (
          <>
            <select aria-label="Time range" value={minutes} onChange={(event) => setMinutes(event.target.value)}>
              {[5, 15, 60].map((choice) => (
                <option key={choice} value={choice}>
                  Last {choice} min
                </option>
              ))}
            </select>
            {details.data && <RolloutActions details={details.data} />}
            <ActionButton
              label="Remove"
              role="admin"
              danger
              action={remove}
              done={`Removed ${name}.`}
              confirm={{
                title: `Remove ${name}?`,
                body: 'Its replicas answer their open requests and end. This cannot be undone.',
              }}
            />
          </>
        )
      }
    >
      <Loaded of={details}>
        {(data) => (
          <>
            <EndNotice details={data} />
            <CandidateNotice details={data} />
            <Traffic details={data} minutes={minutes} />
            <ReplicaCard details={data} />
            <div className="columns">
              <RuleCard details={data} />
              <DecisionCard decisions={data.decisions} />
            </div>
            <div className="columns">
              <TryCard details={data} />
              <VersionCard details={data} />
            </div>
          </>
        )}
      </Loaded>
    </Page>
  );
}

function EndNotice({ details }: { details: Details }) {
  const notice = endNotice(details.versions[0], details);
  return (
    notice && (
      <Notice tone={notice.tone} title={notice.title}>
        <span className="wrap">{notice.text}</span>
      </Notice>
    )
  );
}

function Traffic({ details: { deployment, history }, minutes }: { details: Details; minutes: string }) {
  const x = history.map((interval) => toMillis(interval.endedAt));
  const rate = (key: 'requests' | 'errors' | 'refused') =>
    history.map((interval) => (1000 * interval[key]) / interval.lengthMillis);
  const total = (key: 'errors' | 'refused') => history.reduce((sum, interval) => sum + interval[key], 0);
  const latency = (label: string, of: (interval: Interval) => number | undefined) => ({
    label,
    x,
    y: history.map((interval) => of(interval) ?? null),
  });
  const { traffic, readyReplicas, targetReplicas } = deployment;
  const { embedded } = useSession();
  return (
    <>
      <Stats>
        <Stat label="Requests" value={formatRate(traffic.requestsPerSecond)} unit="a second" />
        <Stat
          label="Latency, p99"
          value={traffic.requestsPerSecond > 0 ? formatDuration(traffic.p99Millis) : ABSENT}
          unit={traffic.requestsPerSecond > 0 && 'slowest replica'}
        />
        <Stat
          label="Errors"
          value={formatCount(total('errors'))}
          unit={`in ${minutes} min`}
          tone={total('errors') > 0 ? 'bad' : undefined}
        >
          {total('errors') > 0 && !embedded && (
            <Link to={path`/actors?actor-name=${actorPrefix(deployment.name)}`}>Output of the replicas</Link>
          )}
        </Stat>
        <Stat
          label="Refused or timed out"
          value={formatCount(total('refused'))}
          unit={`in ${minutes} min`}
          tone={total('refused') > 0 ? 'warn' : undefined}
        />
        <Stat
          label="Replicas ready"
          value={readyReplicas}
          unit={isScaledToZero(deployment) ? 'none needed' : `of ${targetReplicas}`}
          tone={readyReplicas < targetReplicas ? 'warn' : undefined}
        />
      </Stats>
      <div className="columns">
        <Card title="Requests a second">
          <LineChart
            label="Requests a second"
            x="time"
            scale="fromZero"
            format={formatRate}
            series={[
              { label: 'run by replicas', x, y: rate('requests'), fill: true },
              { label: 'errors', x, y: rate('errors'), color: 'var(--bad-fill)' },
              { label: 'refused or timed out', x, y: rate('refused'), color: 'var(--warn-fill)' },
            ].filter((series, index) => index === 0 || series.y.some(Boolean))}
          />
        </Card>
        <Card title="Latency" hint="within the replicas">
          <LineChart
            label="Latency by percentile"
            x="time"
            scale="fromZero"
            format={formatDuration}
            series={[
              latency('p50', (it) => it.p50Millis),
              latency('p90', (it) => it.p90Millis),
              latency('p99', (it) => it.p99Millis),
            ]}
          />
        </Card>
      </div>
    </>
  );
}

function ReplicaCard({ details: { replicas, deployment } }: { details: Details }) {
  const { embedded } = useSession();
  const actors = useGet(
    '/api/v1/actors',
    { query: { name: actorPrefix(deployment.name), limit: 1000 } },
    { enabled: !embedded, everyMillis: 5000 },
  );
  function outputLink({ id }: Schemas['DeploymentReplica']) {
    const actor = actors.data?.items.find(({ name }) => name === `replica ${id}`);
    return actor ? <Link to={path`/logs?job=${actor.job}&actor=${actor.id}`}>Output</Link> : '';
  }
  return (
    <Card title="Replicas" flush>
      <Table
        label="Replicas"
        rows={replicas}
        rowKey={({ id }) => id}
        columns={[
          { header: 'Replica', grow: true, cell: ({ id }) => id },
          { header: 'State', cell: ({ state }) => <StateBadge state={state} /> },
          { header: 'Version', numeric: true, wideOnly: true, cell: ({ version }) => version },
          { header: 'Node', wideOnly: true, cell: ({ node }) => node || undefined },
          { header: 'Open requests', numeric: true, wideOnly: true, cell: ({ ongoing }) => ongoing },
          ...trafficColumns<Schemas['DeploymentReplica']>(),
          {
            header: 'Requests in all',
            numeric: true,
            wideOnly: true,
            cell: ({ traffic }) => formatCount(traffic.requests),
          },
          !embedded && { header: '', numeric: true, cell: outputLink },
        ]}
        empty={
          isScaledToZero(deployment) ? (
            <Empty title="Scaled to zero">The next request starts a replica and waits for it.</Empty>
          ) : (
            <Empty title="No replicas" />
          )
        }
      />
    </Card>
  );
}

function VersionCard({ details }: { details: Details }) {
  const { versions } = details;
  return (
    <Card title="Versions" flush>
      <Table
        label="Versions"
        rows={versions}
        columns={[
          { header: 'Version', cell: ({ version }) => version },
          { header: 'State', cell: (row) => <StateBadge {...versionState(row, details)} /> },
          {
            header: 'Model',
            wrap: true,
            cell: ({ model }) =>
              model && (
                <>
                  <div>{model.name}</div>
                  <code>{model.hash}</code>
                </>
              ),
          },
          { header: 'Deployed', cell: ({ deployedAt }) => <Ago time={deployedAt} /> },
          { header: 'Replicas', numeric: true, cell: ({ readyReplicas }) => readyReplicas },
          { header: 'Note', grow: true, wrap: true, wideOnly: true, cell: ({ problem }) => problem ?? '' },
        ]}
        empty={<Empty title="No version is listed">The list began again when the controller restarted.</Empty>}
      />
    </Card>
  );
}
