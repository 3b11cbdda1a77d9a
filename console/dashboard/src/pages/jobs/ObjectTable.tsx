import { Empty, PagedTable, Tag } from '../../components';
import { formatBytes } from '../../text/format';
import { JobLink, nodeLink, silentNotice } from '../cluster/links';
import { useScopeFilters, type Scope } from './scope';

export function ObjectTable({ scope }: { scope: Scope }) {
  return (
    <PagedTable
      label="Objects"
      path="/api/v1/objects"
      params={{ query: scope }}
      prefix="object-"
      filters={useScopeFilters(scope)}
      above={silentNotice}
      columns={[
        { header: 'Object', grow: true, cell: (object) => <span className="mono">{object.id}</span> },
        { header: 'Size', numeric: true, cell: (object) => formatBytes(object.sizeBytes) },
        { header: 'Kind', wideOnly: true, cell: (object) => <Tag>{object.kind.toLowerCase()}</Tag> },
        !scope.node && { header: 'Node', cell: (object) => nodeLink(object.node) },
        { header: 'Owner', wideOnly: true, cell: (object) => <JobLink id={object.owner} /> },
        { header: 'Readers now', numeric: true, wideOnly: true, cell: (object) => object.readers },
      ]}
      empty={
        <Empty title="No stored objects">
          Values above 100 KiB appear here while a node has them. A value that a program has put stays in that program
          until a task reads it.
        </Empty>
      }
    />
  );
}
