import type { Schemas } from '../../api/client';
import { useGet } from '../../api/useGet';
import { Notice, Stat, Stats, UsageBar } from '../../components';
import { formatBytes, formatCount, plural } from '../../text/format';
import { formatOfResource, isWorthShowing, resourceLabel } from './resources';

type Summary = Schemas['ClusterSummary'];

/** The list of silent processes also has drivers, which are often just busy. */
const isNode = (name: string) => !/^driver-\d+$/.test(name);

/** How full the cluster is. */
export function Capacity({ cluster }: { cluster: Summary }) {
  const { storeUsedBytes, storeTotalBytes, storeSpilledBytes, silent } = cluster;
  const silentNodes = silent.filter(isNode);
  // The summary also counts Mobula's own actors, which the list of actors hides.
  const actors = useGet(
    '/api/v1/actors',
    { query: { state: 'ALIVE', internal: false, limit: 1 } },
    { enabled: !cluster.embedded, everyMillis: 5000 },
  ).data;
  return (
    <Stats>
      <Stat label="Nodes" value={formatCount(cluster.nodes)} to="/nodes">
        {silentNodes.length > 0 ? (
          <span className="toned tone-warn">{silentNodes.length} without answer</span>
        ) : (
          'All reachable'
        )}
      </Stat>
      <Stat label="Jobs" value={formatCount(cluster.jobsRunning)} unit="running" to="/jobs">
        {actors && plural(actors.total, 'actor')}
      </Stat>
      <Stat
        label="Tasks, with Mobula's own"
        value={formatCount(cluster.tasksRunning)}
        unit="running"
        to="/tasks?task-internal=shown"
      >
        {silent.length > 0 && 'At least '}
        {formatCount(cluster.tasksWaiting)} waiting
      </Stat>
      {cluster.resources.filter(isWorthShowing).map(({ name, used, total }) => {
        const format = formatOfResource(name);
        return (
          <Stat key={name} label={`${resourceLabel(name)} reserved`} value={format(used)} unit={`of ${format(total)}`}>
            <UsageBar used={used} total={total} format={format} text="" tone="busy" />
          </Stat>
        );
      })}
      <Stat
        label="Object store"
        value={formatBytes(storeUsedBytes)}
        unit={`of ${formatBytes(storeTotalBytes)}`}
        to="/objects"
      >
        <UsageBar used={storeUsedBytes} total={storeTotalBytes} format={formatBytes} text="" />
        {storeSpilledBytes > 0 && `${formatBytes(storeSpilledBytes)} spilled to disk`}
      </Stat>
    </Stats>
  );
}

const MAX_LINKS_SHOWN = 10;

/** Nodes that do not answer, and links that are broken. */
export function ClusterProblems({ cluster }: { cluster: Summary }) {
  const { brokenLinks } = cluster;
  const silent = cluster.silent.filter(isNode);
  return (
    <>
      {silent.length > 0 && (
        <Notice tone="warn" title={`No answer from ${silent.join(', ')}`}>
          Their figures are missing. If a node stays silent, the cluster declares it dead and runs its tasks elsewhere.
        </Notice>
      )}
      {brokenLinks.length > 0 && (
        <Notice
          tone={brokenLinks.every((link) => link.through) ? 'warn' : 'bad'}
          title={plural(brokenLinks.length, 'broken link')}
        >
          {brokenLinks.slice(0, MAX_LINKS_SHOWN).map(({ from, to, address, through }) => (
            <p key={`${from} ${to}`}>
              {from} cannot reach {to} at <code>{address}</code>.{' '}
              {through ? `${through} forwards the connections.` : 'No node can forward the connections.'}
            </p>
          ))}
          <p>Check the firewalls and routes between these hosts.</p>
        </Notice>
      )}
    </>
  );
}
