import { useState } from 'react';
import { navigate, path } from '../../app/router';
import { Ago, Empty, Page, PagedTable, StateBadge, UsageBar } from '../../components';
import { formatCount } from '../../text/format';
import { RunTime } from '../runs/RunTime';
import { MOST_COMPARED } from './ComparePage';
import { listFilters } from './recordedRun';
import { formatLine } from './values';

export function SweepsPage() {
  const [chosen, setChosen] = useState<string[]>([]);
  const toggle = (id: string) =>
    setChosen(chosen.includes(id) ? chosen.filter((other) => other !== id) : [...chosen, id]);
  return (
    <Page title="Sweeps">
      <PagedTable
        label="Sweeps"
        path="/api/v1/sweeps"
        params={{}}
        filters={listFilters}
        actions={
          <button
            type="button"
            className="button"
            disabled={chosen.length < 2}
            title={`Select 2 to ${MOST_COMPARED} sweeps`}
            onClick={() => navigate(path`/sweeps/compare?ids=${chosen.join(',')}`)}
          >
            Compare{chosen.length > 0 && ` ${chosen.length}`}
          </button>
        }
        rowKey={({ run }) => run.id}
        rowLink={({ run }) => path`/sweeps/${run.id}`}
        columns={[
          { header: 'Sweep', grow: true, cell: ({ run }) => run.id },
          { header: 'State', cell: ({ run }) => <StateBadge state={run.state} /> },
          {
            header: 'Trials',
            wideOnly: true,
            width: 150,
            cell: ({ done, size }) =>
              size && <UsageBar used={done ?? 0} total={size} format={formatCount} tone="busy" />,
          },
          { header: 'Best', wideOnly: true, cell: ({ metrics }) => formatLine(metrics) || undefined },
          { header: 'Started', wideOnly: true, cell: ({ run }) => <Ago time={run.startedAt} /> },
          { header: 'Time', numeric: true, wideOnly: true, cell: ({ run }) => <RunTime of={run} /> },
          {
            header: 'Compare',
            numeric: true,
            cell: ({ run: { id } }) => (
              <input
                type="checkbox"
                aria-label={`Compare ${id}`}
                checked={chosen.includes(id)}
                disabled={chosen.length >= MOST_COMPARED && !chosen.includes(id)}
                onChange={() => toggle(id)}
              />
            ),
          },
        ]}
        empty={
          <Empty title="No sweeps" command="mobula demo">
            A sweep appears here when a program calls mobula.sweep in Python or Tuner.fit in Java.
          </Empty>
        }
      />
    </Page>
  );
}
