import { useGet } from '../../api/useGet';
import { useQueryParam } from '../../app/router';
import { Loaded, Notice, Page, Section, Tabs, Code, Empty } from '../../components';
import { formatCount } from '../../text/format';
import { describeReasons, POLL, shellWord, TONES, type Asset, type Details } from './asset';
import { FirstRows } from './FirstRows';
import { Lineage } from './Lineage';
import { PartitionBar } from './PartitionBar';
import { PartitionTable } from './PartitionTable';
import { AssetState } from './parts';
import { ChecksCard, VersionCard } from './VersionCard';
import { Branches, ModelVersions, Versions } from './Versions';

const MAX_REASONS = 5;
const MAX_RELATIVES = 40;

export function AssetPage() {
  const [name] = useQueryParam('name');
  return <NamedAsset key={name} name={name} />;
}

function NamedAsset({ name }: { name: string }) {
  const [partition] = useQueryParam('partition');
  const query = { name, partition: partition || undefined };
  const polled = useGet('/api/v1/asset', { query }, { ...POLL, keepPrevious: true, enabled: name !== '' });
  return (
    <Page
      title={name || 'Asset'}
      parents={[{ label: 'Assets', to: '/data' }]}
      badge={polled.data && <AssetState state={polled.data.asset.state} />}
    >
      {name ? (
        <Loaded of={polled}>{(details) => <Sections details={details} />}</Loaded>
      ) : (
        <Empty title="This address names no asset" />
      )}
    </Page>
  );
}

function Sections({ details }: { details: Details }) {
  const { asset, partitions, partition, preview, branchCount } = details;
  const { name } = asset;
  const version = partition ? partition.latest : asset.latest;
  const graph = useGet('/api/v1/asset-graph', { query: { name, limit: MAX_RELATIVES } }, POLL);
  return (
    <>
      <Reasons asset={asset} />
      {partitions && <PartitionBar summary={partitions} shown={partition?.key} />}
      <div className="columns">
        {(version ?? partition) && (
          <div className="stack">
            <VersionCard asset={asset} partition={partition} version={version} />
            {version && <ChecksCard checks={version.checks} />}
          </div>
        )}
        <Section title="Lineage" of={graph} flush>
          {(found) => <Lineage graph={found} current={name} />}
        </Section>
      </div>
      <Tabs
        tabs={[
          preview && {
            id: 'rows',
            label: 'First rows',
            content: <FirstRows preview={preview} partition={partition?.key} />,
          },
          asset.model && !partitions && { id: 'model', label: 'Model', content: <ModelVersions name={name} /> },
          partitions && {
            id: 'partitions',
            label: 'Partitions',
            content: <PartitionTable asset={asset} shown={partition?.key} />,
          },
          version && {
            id: 'versions',
            label: 'Versions',
            content: <Versions key={partition?.key} name={name} partition={partition?.key} />,
          },
          branchCount > 0 && {
            id: 'branches',
            label: 'Branches',
            count: branchCount + 1,
            content: <Branches details={details} />,
          },
        ]}
      />
    </>
  );
}

const TITLES = {
  stale: 'It should be made again. Steps may still read it.',
  blocked: 'A blocking check has failed, so steps cannot read that version.',
  missing: 'It has no version yet.',
};

function Reasons({ asset: { name, state, reasons: all, maxAgeMillis, workflow } }: { asset: Asset }) {
  const reasons = describeReasons(all, maxAgeMillis);
  if (state === 'fresh') return null;
  return (
    <Notice tone={TONES[state]} title={TITLES[state]}>
      <div className="stack tight">
        {reasons.length > 0 && (
          <ul className="asset-reasons">
            {reasons.slice(0, MAX_REASONS).map((reason, index) => (
              <li key={index}>{reason}</li>
            ))}
            {reasons.length > MAX_REASONS && <li>and {formatCount(reasons.length - MAX_REASONS)} more reasons</li>}
          </ul>
        )}
        {workflow && <Code text={`mobula assets refresh ${shellWord(name)}`} />}
      </div>
    </Notice>
  );
}
