import type { Schemas } from '../../api/client';
import { setQuery, useQueryParam } from '../../app/router';
import { Empty, Icon, PagedTable } from '../../components';
import { notesOf, POLL, STATES, type Asset } from './asset';
import { AssetState, versionColumns } from './parts';

const latest = versionColumns<Schemas['AssetPartition']>((partition) => partition.latest);

function open({ key }: Schemas['AssetPartition']): void {
  setQuery({ partition: key, tab: 'partitions' });
  scrollTo(0, 0);
}

export function PartitionTable({ asset, shown }: { asset: Asset; shown?: string }) {
  const [from] = useQueryParam('from');
  const [to] = useQueryParam('to');
  const range = (from || to) && (
    <button type="button" className="button" title="Show all" onClick={() => setQuery({ from: '', to: '' })}>
      <span className="truncate">{`${from || 'The first'} to ${to || 'the last'}`}</span>
      <Icon name="close" size={12} />
    </button>
  );
  return (
    <PagedTable
      label="Partitions"
      path="/api/v1/asset-partitions"
      params={{ query: { name: asset.name, from: from || undefined, to: to || undefined } }}
      filters={[
        { name: 'search', label: 'Search by key' },
        { name: 'state', label: 'State', choices: STATES },
      ]}
      actions={range}
      rowKey={(partition) => partition.key}
      onRowClick={open}
      isSelected={(partition) => partition.key === shown}
      columns={[
        { header: 'Partition', cell: ({ key }) => <span title={key}>{key}</span> },
        { header: 'State', cell: ({ state }) => <AssetState state={state} /> },
        { header: 'Notes', grow: true, wideOnly: true, cell: (one) => notesOf(one, asset.maxAgeMillis).join('; ') },
        latest.checks,
        latest.made,
        latest.run,
      ]}
      empty={<Empty title="No partitions" />}
      pageSize={20}
      {...POLL}
    />
  );
}
