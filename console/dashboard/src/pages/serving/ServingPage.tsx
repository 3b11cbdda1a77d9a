import type { Schemas } from '../../api/client';
import { useGet } from '../../api/useGet';
import { path } from '../../app/router';
import { Card, CopyButton, Empty, Page, Section, StateBadge, Table, type Column } from '../../components';
import { formatDuration, formatNumber } from '../../text/format';
import { isScaledToZero } from './rollout';

/** A rate with three significant digits. */
export function formatRate(perSecond: number): string {
  return formatNumber(Number(perSecond.toPrecision(3)));
}

/** The figures of the last ten seconds. */
export function trafficColumns<T extends { traffic: Schemas['ReplicaTraffic'] }>(): Column<T>[] {
  const latency = (key: 'p50Millis' | 'p99Millis') => (row: T) =>
    row.traffic.requestsPerSecond > 0 ? formatDuration(row.traffic[key]) : undefined;
  return [
    { header: 'Requests/s', numeric: true, cell: ({ traffic }) => formatRate(traffic.requestsPerSecond) },
    {
      header: 'Errors/s',
      numeric: true,
      wideOnly: true,
      cell: ({ traffic }) => (
        <span className={traffic.errorsPerSecond > 0 ? 'toned tone-bad' : undefined}>
          {formatRate(traffic.errorsPerSecond)}
        </span>
      ),
    },
    { header: 'p50', numeric: true, wideOnly: true, cell: latency('p50Millis') },
    { header: 'p99', numeric: true, wideOnly: true, cell: latency('p99Millis') },
  ];
}

export function DeploymentBadge({ deployment }: { deployment: Schemas['Deployment'] }) {
  const { state } = deployment;
  return (
    <StateBadge
      state={isScaledToZero(deployment) ? 'scaled to zero' : state}
      tone={state === 'RUNNING' ? 'good' : undefined}
    />
  );
}

export function formatVersion({ version, targetVersion }: Schemas['Deployment']): string {
  return version === targetVersion || version === 0 ? String(targetVersion) : `${version} → ${targetVersion}`;
}

export function ServingPage() {
  const serving = useGet('/api/v1/serving', {});
  const listeners = serving.data?.listeners ?? [];
  return (
    <Page title="Serving">
      <Section title="Deployments" hint="Traffic of the last 10 s" of={serving} flush>
        {({ deployments }) => (
          <Table
            label="Deployments"
            rows={deployments}
            rowKey={({ name }) => name}
            rowLink={({ name }) => path`/serving/${name}`}
            columns={[
              { header: 'Name', grow: true, cell: ({ name }) => name },
              { header: 'State', cell: (row) => <DeploymentBadge deployment={row} /> },
              { header: 'Version', numeric: true, wideOnly: true, cell: formatVersion },
              {
                header: 'Replicas',
                numeric: true,
                wideOnly: true,
                cell: (row) => `${row.readyReplicas} of ${row.targetReplicas}`,
              },
              ...trafficColumns<Schemas['Deployment']>(),
              { header: 'Routes', grow: true, wideOnly: true, cell: ({ routes }) => routes.join(', ') },
            ]}
            empty={
              <Empty title="Nothing is deployed" command="mobula demo --keep">
                A deployment appears here after mobula.deploy in Python, Deployment.deploy in Java, or the command
                mobula serve deploy.
              </Empty>
            }
          />
        )}
      </Section>
      {listeners.length > 0 && (
        <Card title="Listeners" hint="Each serves all deployments.">
          <div className="stack tight">
            {listeners.map((url) => (
              <div key={url} className="row">
                <code>{url}</code>
                <CopyButton text={url} />
              </div>
            ))}
          </div>
        </Card>
      )}
    </Page>
  );
}
