import { useGet } from '../../api/useGet';
import { Empty, Page } from '../../components';
import { formatCount, formatWord, plural } from '../../text/format';
import { ON_REGISTRATION, RUN_STATES } from './run';
import { RunTable } from './RunTable';
import { StartButton } from './StartButton';

export function RunsPage() {
  const counts = useGet('/api/v1/run-counts', {}).data;
  const labels = useGet('/api/v1/workflow-overview', { query: { limit: 1 } }, ON_REGISTRATION).data?.labels ?? [];
  const counted = (label: string, count: number | undefined) => (count ? `${label} (${formatCount(count)})` : label);
  return (
    <Page title="Runs" subtitle={counts && plural(counts.total, 'run')} actions={<StartButton />}>
      <RunTable
        filters={[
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
          { name: 'label', label: 'Label', choices: labels.map((value) => ({ value, label: value })) },
        ]}
        empty={
          <Empty title="No runs yet" command="./mobula demo">
            A run is one execution of a workflow, a sweep or a training run. The demo starts all three.
          </Empty>
        }
      />
    </Page>
  );
}
