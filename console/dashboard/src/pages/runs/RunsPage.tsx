import { useGet } from '../../api/useGet';
import { Ago, Empty, Page, PagedTable, StateBadge, type Column } from '../../components';
import { formatCount, formatWord, plural } from '../../text/format';
import { RUN_STATES, runLink, type Run } from './run';
import { RunTime } from './RunTime';
import { StartButton } from './StartButton';

export const runColumns: Column<Run>[] = [
  {
    header: 'Run',
    cell: (run) => (
      <>
        {run.id}
        {run.note && <div className="run-note muted truncate">{run.note}</div>}
      </>
    ),
  },
  { header: 'State', cell: (run) => <StateBadge state={run.state} /> },
  { header: 'Key', cell: (run) => run.key && <div className="run-key truncate">{run.key}</div>, wideOnly: true },
  { header: 'Started', cell: (run) => <Ago time={run.startedAt} /> },
  { header: 'Time', cell: (run) => <RunTime of={run} />, numeric: true, wideOnly: true },
  { header: 'Note', cell: (run) => run.note ?? '', grow: true, wideOnly: true },
];

export function RunsPage() {
  const counts = useGet('/api/v1/run-counts', {}).data;
  const counted = (label: string, count: number | undefined) => (count ? `${label} (${formatCount(count)})` : label);
  return (
    <Page title="Runs" subtitle={counts && plural(counts.total, 'run')} actions={<StartButton />}>
      <PagedTable
        label="Runs"
        path="/api/v1/runs"
        params={{}}
        filters={[
          { name: 'text', label: 'Id, key or error' },
          {
            name: 'state',
            label: 'State',
            choices: RUN_STATES.map((value) => ({ value, label: counted(formatWord(value), counts?.states[value]) })),
          },
          { name: 'kind', label: 'Kind', choices: ['workflow', 'sweep', 'training'] },
          {
            name: 'workflow',
            label: 'Workflow',
            choices: counts?.workflows.map(({ name, runs }) => ({ value: name, label: counted(name, runs) })) ?? [],
          },
        ]}
        columns={runColumns}
        rowKey={(run) => run.id}
        rowLink={runLink}
        empty={
          <Empty title="No runs yet" command="./mobula demo">
            A run is one execution of a workflow, a sweep or a training run. The demo starts all three.
          </Empty>
        }
      />
    </Page>
  );
}
