import type { ReactNode } from 'react';
import type { Schemas } from '../../api/client';
import { StateBadge, Tag, UsageBar, type Column } from '../../components';
import { formatBytes, formatCount, formatDuration, formatPercent } from '../../text/format';
import { findResource } from './resources';

type Node = Schemas['Node'];

export function bytesBar(used: number | undefined, total: number | undefined): ReactNode {
  return used === undefined || !total ? undefined : <UsageBar used={used} total={total} format={formatBytes} />;
}

function reservedBar(node: Node, name: string): ReactNode {
  const resource = findResource(node.resources, name);
  return resource && node.state !== 'SILENT' ? (
    <UsageBar used={resource.used} total={resource.total} tone="busy" />
  ) : undefined;
}

export function loadBar(load: number | undefined): ReactNode {
  return load === undefined ? undefined : <UsageBar used={load} total={1} text={formatPercent(load)} tone="busy" />;
}

export function nodeColumns(hasGpus: boolean): (Column<Node> | false)[] {
  return [
    {
      header: 'Node',
      cell: (node) => (
        <>
          {node.name} {node.control && <Tag>control</Tag>}
        </>
      ),
    },
    { header: 'State', cell: (node) => <StateBadge state={node.state} /> },
    { header: 'CPUs reserved', cell: (node) => reservedBar(node, 'cpu') },
    hasGpus && { header: 'GPUs reserved', cell: (node) => reservedBar(node, 'gpu') },
    { header: 'CPU load', wideOnly: true, cell: (node) => loadBar(node.machine?.cpuLoad) },
    {
      header: 'Memory',
      wideOnly: true,
      cell: ({ machine }) => bytesBar(machine?.memoryUsedBytes, machine?.memoryTotalBytes),
    },
    { header: 'Object store', wideOnly: true, cell: ({ store }) => bytesBar(store?.usedBytes, store?.totalBytes) },
    {
      header: 'Disk',
      wideOnly: true,
      cell: ({ machine }) => bytesBar(machine?.diskUsedBytes, machine?.diskTotalBytes),
    },
    { header: 'Tasks', numeric: true, wideOnly: true, cell: (node) => formatCount(node.tasksRunning) },
    { header: 'Uptime', numeric: true, wideOnly: true, cell: (node) => formatDuration(node.uptimeMillis) },
  ];
}
