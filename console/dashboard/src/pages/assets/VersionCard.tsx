import { Fragment, type ReactNode } from 'react';
import type { Schemas } from '../../api/client';
import { Link } from '../../app/router';
import { Ago, Card, StateBadge, Table } from '../../components';
import { formatDuration } from '../../text/format';
import { assetLink, describeReasons, metadataOf, type Asset, type Version } from './asset';
import { AssetState, MadeBy, VersionText } from './parts';

interface VersionCardProps {
  asset: Asset;
  partition?: Schemas['AssetPartition'];
  version?: Version;
}

/** The latest version of an asset, or of one of its partitions. */
export function VersionCard({ asset: { maxAgeMillis }, partition, version }: VersionCardProps) {
  return (
    <Card
      title={partition ? <span className="wrap">Partition {partition.key}</span> : 'Latest version'}
      actions={partition && <AssetState state={partition.state} />}
    >
      {partition && partition.reasons.length > 0 && (
        <ul className="asset-reasons">
          {describeReasons(partition.reasons, maxAgeMillis).map((reason, index) => (
            <li key={index}>{reason}</li>
          ))}
        </ul>
      )}
      {version ? (
        <Entries version={version} maxAgeMillis={maxAgeMillis} />
      ) : (
        <p className="muted">It has no version yet.</p>
      )}
    </Card>
  );
}

/** Users choose some of these labels, so two may be equal, which `Facts` does not allow. */
function Entries({ version, maxAgeMillis }: { version: Version; maxAgeMillis?: number }) {
  const inputs = Object.entries(version.inputs).map(([input, read]) => (
    <div key={input}>
      <Link to={assetLink(input)}>{input}</Link>{' '}
      <span className="muted">{read ? <VersionText text={read} /> : 'had no version'}</span>
    </div>
  ));
  const entries: [string, ReactNode][] = [
    ['Version', <VersionText text={version.version} />],
    ['Made', <Ago time={version.recordedAt} />],
    ['By', <MadeBy version={version} />],
    ['Stale after', maxAgeMillis !== undefined && formatDuration(maxAgeMillis)],
    ...metadataOf(version),
    ['Made from', inputs.length > 0 && inputs],
  ];
  return (
    <dl className="asset-entries">
      {entries.map(
        ([label, value], index) =>
          value !== false && (
            <Fragment key={index}>
              <dt>{label}</dt>
              <dd>{value}</dd>
            </Fragment>
          ),
      )}
    </dl>
  );
}

export function ChecksCard({ checks }: { checks: Version['checks'] }) {
  return (
    <Card title="Checks" flush>
      <Table
        label="Checks"
        rows={checks.toSorted((a, b) => Number(a.passed) - Number(b.passed))}
        columns={[
          { header: 'Check', cell: ({ name }) => <span className="wrap">{name}</span> },
          { header: 'Result', cell: (check) => <Result check={check} /> },
          { header: 'Message', cell: ({ message }) => message, grow: true, wrap: true },
        ]}
        empty={
          <p className="padded muted">
            None. Add one in a step, or with <code>mobula assets check</code>.
          </p>
        }
      />
    </Card>
  );
}

function Result({ check: { passed, level } }: { check: Schemas['AssetCheck'] }) {
  if (passed) return <StateBadge state="passed" tone="good" />;
  return <StateBadge state={level === 'block' ? 'failed' : 'warning'} />;
}
