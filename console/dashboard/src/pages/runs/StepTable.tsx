import type { Schemas } from '../../api/client';
import { Empty, PagedTable, StateBadge, type Column } from '../../components';
import { formatBytes, formatClock, formatShare } from '../../text/format';
import { FOLDED, formatStep, kindOfStep, stateOf, STEP_STATES, type Run } from './run';
import { RunTime } from './RunTime';
import { openStep } from './StepLink';

const columns: Column<Schemas['Step']>[] = [
  { header: 'Step', cell: (step) => <div className="step-name truncate">{formatStep(step.path)}</div> },
  { header: 'Kind', cell: kindOfStep, wideOnly: true },
  { header: 'State', cell: (step) => <StateBadge state={stateOf(step)} /> },
  { header: 'Attempts', cell: (step) => formatShare(step.attempts, step.attemptLimit), numeric: true, wideOnly: true },
  { header: 'Began', cell: (step) => formatClock(step.startedAt), wideOnly: true },
  { header: 'Time', cell: (step) => <RunTime of={step} />, numeric: true },
  { header: 'Node', cell: (step) => step.node, wideOnly: true },
  { header: 'Result', cell: (step) => formatBytes(step.resultBytes), numeric: true, wideOnly: true },
  {
    header: 'Note',
    cell: (step) => (step.state === 'running' ? '' : (step.error ?? step.note ?? '')),
    grow: true,
    wideOnly: true,
  },
];

export function StepTable({ run, names }: { run: Run; names: string[] }) {
  return (
    <PagedTable
      label="Steps"
      path="/api/v1/runs/{id}/steps"
      params={{ path: { id: run.id }, query: FOLDED }}
      filters={[
        { name: 'text', label: 'Path or error' },
        { name: 'state', label: 'State', choices: STEP_STATES },
        { name: 'name', label: 'Name', choices: names.map((value) => ({ value, label: formatStep(value) })) },
      ]}
      columns={columns}
      onRowClick={(step) => openStep(step.path)}
      empty={<Empty title="No step has begun" />}
    />
  );
}
