import type { Schemas } from '../../api/client';
import { useGet } from '../../api/useGet';
import { Link, path } from '../../app/router';
import { Card, PagedTable, Section, Table, Tag, type Column } from '../../components';
import { formatCount, formatNumber } from '../../text/format';
import { metadataOf, POLL, type Details, type Version } from './asset';
import { versionColumns } from './parts';

type Model = Schemas['ModelVersion'];
type Branch = Details['branches'][number];

const own = versionColumns<Version>((version) => version);
const ofModel = versionColumns<Model>((model) => model.version);
const ofBranch = versionColumns<Branch>((branch) => branch.latest);

function describe(version: Version): string {
  return metadataOf(version)
    .filter(([label]) => label !== 'Store')
    .map(([label, value]) => `${label}: ${value}`)
    .join(' · ');
}

export function Versions({ name, partition }: { name: string; partition?: string }) {
  return (
    <PagedTable
      label="Versions"
      title={partition && <span className="wrap">Partition {partition}</span>}
      path="/api/v1/asset-versions"
      params={{ query: { name, partition } }}
      columns={[
        own.version,
        own.made,
        own.run,
        own.checks,
        { header: 'Metadata', grow: true, wrap: true, cell: describe },
      ]}
      pageSize={20}
      {...POLL}
    />
  );
}

/** All kept versions of a model, with a column for each metric. */
export function ModelVersions({ name }: { name: string }) {
  const polled = useGet('/api/v1/model-versions', { query: { name, limit: 1000 } }, POLL);
  return (
    <Section of={polled} flush>
      {({ items }) => (
        <Table
          label="Versions of the model"
          rows={items}
          rowKey={(model) => model.number}
          maxHeight={480}
          columns={[
            { header: 'Number', cell: (model) => model.number, sortBy: (model) => model.number },
            {
              header: 'Aliases',
              cell: ({ aliases }) => (
                <span className="asset-names">
                  {aliases.map((alias) => (
                    <Tag key={alias}>{alias}</Tag>
                  ))}
                </span>
              ),
            },
            ...[...new Set(items.flatMap((model) => Object.keys(model.metrics)))].sort().map(metricColumn),
            { header: 'Deployed or kept for rollback', cell: (model) => <Deployments model={model} />, wideOnly: true },
            ofModel.checks,
            ofModel.made,
            ofModel.run,
          ]}
        />
      )}
    </Section>
  );
}

function metricColumn(metric: string): Column<Model> {
  const valueOf = ({ metrics }: Model) => (Object.hasOwn(metrics, metric) ? Number(metrics[metric]) : undefined);
  return {
    header: metric,
    numeric: true,
    cell: (model) => <span title={valueOf(model)?.toString()}>{formatNumber(valueOf(model))}</span>,
    sortBy: valueOf,
  };
}

function Deployments({ model: { deployments } }: { model: Model }) {
  return (
    <span className="asset-names">
      {deployments.map((name) => (
        <Link key={name} to={path`/serving/${name}`}>
          {name}
        </Link>
      ))}
    </span>
  );
}

export function Branches({ details: { asset, branches, branchCount } }: { details: Details }) {
  return (
    <Card flush>
      <Table
        label="Branches"
        rows={asset.latest ? [{ name: 'main', latest: asset.latest }, ...branches] : branches}
        columns={[
          { header: 'Branch', cell: (branch) => branch.name },
          ofBranch.version,
          ofBranch.made,
          { header: 'Newest commit', grow: true, wrap: true, cell: (branch) => describe(branch.latest) },
        ]}
      />
      {branchCount > branches.length && (
        <p className="table-footer">and {formatCount(branchCount - branches.length)} more branches</p>
      )}
    </Card>
  );
}
