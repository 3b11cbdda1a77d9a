import { useState, type ReactNode } from 'react';
import { Ago, PagedTable, StateBadge, type Column, type Filter } from '../../components';
import { formatRunDate, formatVersion, runLink, type Run } from './run';
import { RunTime } from './RunTime';
import { SelectedRuns } from './SelectedRuns';

export const runColumns: Column<Run>[] = [
  {
    header: 'Run',
    cell: (run) => (
      <>
        {run.id}
        {run.note && <div className="run-note muted truncate">{run.error ?? run.note}</div>}
      </>
    ),
  },
  { header: 'State', cell: (run) => <StateBadge state={run.state} /> },
  {
    header: 'Date or key',
    cell: ({ date, key, startedBy, parent }) => {
      // Mobula makes up the keys of the runs that it starts.
      const starter = startedBy?.name ?? parent;
      const text = date ? formatRunDate(date) : starter ? `by ${starter}` : key;
      return (
        text && (
          <div className="run-key figures truncate" title={date ?? text}>
            {text}
          </div>
        )
      );
    },
    wideOnly: true,
  },
  { header: 'Version', cell: (run) => formatVersion(run.version), wideOnly: true },
  { header: 'Started', cell: (run) => <Ago time={run.startedAt} /> },
  { header: 'Time', cell: (run) => <RunTime of={run} />, numeric: true, wideOnly: true },
  { header: 'Note', cell: (run) => run.error ?? run.note ?? '', grow: true, wideOnly: true },
];

/** A run without a date is shown by its start in this zone, so the filters must use it too. */
const BROWSER_ZONE = Intl.DateTimeFormat().resolvedOptions().timeZone;

interface RunTableProps {
  workflow?: string;
  filters: Filter<'state' | 'kind' | 'workflow' | 'label'>[];
  empty: ReactNode;
}

/** Runs that the user can select, to retry or to compare them. */
export function RunTable({ workflow, filters, empty }: RunTableProps) {
  const [ids, setIds] = useState<string[]>([]);
  return (
    <PagedTable
      label="Runs"
      path="/api/v1/runs"
      params={{ query: { workflow, zone: BROWSER_ZONE } }}
      filters={[
        { name: 'text', label: 'Id, key or error' },
        { name: 'from', label: 'From', isDay: true },
        { name: 'to', label: 'To', isDay: true },
        ...filters,
      ]}
      actions={ids.length > 0 && <SelectedRuns ids={ids} onChange={setIds} />}
      selection={{ idOf: (run) => run.id, ids, onChange: setIds }}
      columns={runColumns}
      rowKey={(run) => run.id}
      rowLink={runLink}
      empty={empty}
    />
  );
}
