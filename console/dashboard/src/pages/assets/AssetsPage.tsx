import { useGet } from '../../api/useGet';
import { useQueryParam } from '../../app/router';
import { Card, Empty, Loaded, Page, PagedTable, SearchField, Tabs, Tag } from '../../components';
import { assetLink, notesOf, POLL, STATES, type Asset } from './asset';
import { Lineage } from './Lineage';
import { AssetState, versionColumns } from './parts';

const latest = versionColumns<Asset>((asset) => asset.latest);

const noAssets = (
  <Empty title="No assets" command="mobula assets record my-data">
    An asset is a table, a folder or a model that workflows share. It appears here when a step names it with{' '}
    <code>produces</code>, or when you record data from outside:
  </Empty>
);

export function AssetsPage() {
  return (
    <Page title="Assets">
      <Tabs
        tabs={[
          { id: 'list', label: 'List', content: <List /> },
          { id: 'lineage', label: 'Lineage', content: <AllLineage /> },
        ]}
      />
    </Page>
  );
}

function List() {
  return (
    <PagedTable
      label="Assets"
      path="/api/v1/assets"
      params={{ query: { state: STATES } }}
      filters={[
        { name: 'search', label: 'Search by name' },
        { name: 'state', label: 'State', choices: STATES },
      ]}
      rowKey={(asset) => asset.name}
      rowLink={(asset) => assetLink(asset.name)}
      columns={[
        { header: 'Name', cell: (asset) => <span title={asset.name}>{asset.name}</span> },
        { header: 'State', cell: (asset) => <AssetState state={asset.state} /> },
        { header: 'Kind', wideOnly: true, cell: kindOf },
        {
          header: 'Notes',
          grow: true,
          wideOnly: true,
          cell: (asset) => notesOf(asset, asset.maxAgeMillis).join('; '),
        },
        latest.made,
        latest.run,
      ]}
      empty={noAssets}
      {...POLL}
    />
  );
}

function kindOf({ model, partitioned }: Asset) {
  return (model || partitioned) && <Tag>{partitioned ? 'partitions' : 'model'}</Tag>;
}

function AllLineage() {
  const [search, setSearch] = useQueryParam('search');
  const query = { search: search || undefined };
  const graph = useGet('/api/v1/asset-graph', { query }, { ...POLL, keepPrevious: true });
  return (
    <Card flush>
      <div className="toolbar row">
        <SearchField label="Search by name" value={search} onChange={setSearch} />
      </div>
      <Loaded of={graph}>
        {(found) =>
          found.total > 0 ? <Lineage graph={found} /> : search ? <Empty title="No asset has such a name" /> : noAssets
        }
      </Loaded>
    </Card>
  );
}
