import { path } from '../../app/router';
import { Ago, Empty, Page, PagedTable, StateBadge } from '../../components';
import { formatCount } from '../../text/format';
import { RunTime } from '../runs/RunTime';
import { listFilters } from '../sweeps/recordedRun';
import { formatLine } from '../sweeps/values';

export function TrainingRunsPage() {
  return (
    <Page title="Training">
      <PagedTable
        label="Training runs"
        path="/api/v1/training"
        params={{}}
        filters={listFilters}
        rowKey={({ run }) => run.id}
        rowLink={({ run }) => path`/training/${run.id}`}
        columns={[
          { header: 'Run', grow: true, cell: ({ run }) => run.id },
          { header: 'State', cell: ({ run }) => <StateBadge state={run.state} /> },
          { header: 'Step', numeric: true, cell: ({ done }) => formatCount(done) },
          { header: 'Ranks', numeric: true, wideOnly: true, cell: ({ size }) => size },
          {
            header: 'Metrics of rank 0',
            grow: true,
            wideOnly: true,
            cell: ({ metrics }) => formatLine(metrics) || undefined,
          },
          { header: 'Started', wideOnly: true, cell: ({ run }) => <Ago time={run.startedAt} /> },
          { header: 'Time', numeric: true, wideOnly: true, cell: ({ run }) => <RunTime of={run} /> },
        ]}
        empty={
          <Empty title="No training runs" command="mobula demo">
            A run appears here when a program calls mobula.train in Python or Trainer.fit in Java.
          </Empty>
        }
      />
    </Page>
  );
}
