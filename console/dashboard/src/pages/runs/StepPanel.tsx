import type { Schemas } from '../../api/client';
import { useGet } from '../../api/useGet';
import { Link } from '../../app/router';
import { Ago, Card, Dialog, Empty, Facts, Loaded, Notice, StateBadge, Table, type Column } from '../../components';
import {
  formatBytes,
  formatClock,
  formatCount,
  formatDateTime,
  formatDuration,
  formatShare,
  toMillis,
} from '../../text/format';
import { AwaitedRun } from './Checks';
import { FailureText } from './Notices';
import {
  FOLDED,
  formatExecution,
  formatRunDate,
  formatStep,
  formatVersion,
  kindOfStep,
  runLink,
  stateOf,
  type RunDetails,
} from './run';
import { RunLog } from './RunLog';
import { RunTime } from './RunTime';
import { StepActions } from './StepActions';
import { openStep } from './StepLink';
import { Value } from './Value';
import { formatResources } from '../cluster/resources';

type Attempt = Schemas['StepAttempt'];

const between = (from?: string, to?: string) =>
  from && to ? formatDuration(toMillis(to) - toMillis(from)) : undefined;

const attemptColumns = (details: RunDetails): Column<Attempt>[] => [
  {
    header: 'Attempt',
    cell: ({ number, retry }) =>
      retry > 0 || details.replayOf ? `${number} (${formatExecution(details, retry)})` : number,
  },
  { header: 'Began', cell: (attempt) => formatClock(attempt.queuedAt), wideOnly: true },
  { header: 'Queued', cell: (attempt) => between(attempt.queuedAt, attempt.runningAt), numeric: true, wideOnly: true },
  { header: 'Time', cell: (attempt) => between(attempt.runningAt ?? attempt.queuedAt, attempt.endedAt), numeric: true },
  { header: 'CPU', cell: ({ usage }) => usage && formatDuration(usage.cpuMillis), numeric: true, wideOnly: true },
  { header: 'Node', cell: (attempt) => attempt.node, wideOnly: true },
  {
    header: 'Code',
    cell: ({ version, codeHash }) =>
      formatVersion(version) ?? (codeHash && <code title={codeHash}>{codeHash.slice(0, 7)}</code>),
    wideOnly: true,
  },
  {
    header: 'Outcome',
    cell: (attempt) => attempt.failure?.lastLine ?? (attempt.endedAt ? 'ended without an error' : ''),
    grow: true,
  },
];

const inputColumns: Column<Schemas['Step']>[] = [
  { header: 'Step', cell: (step) => formatStep(step.path), grow: true },
  { header: 'State', cell: (step) => <StateBadge state={stateOf(step)} /> },
  { header: 'Result', cell: (step) => formatBytes(step.resultBytes), numeric: true },
];

function usageFacts(attempt: Attempt | undefined) {
  const usage = attempt?.usage;
  return (
    usage && {
      Reserved: formatResources(usage.reserved),
      'CPU time of its thread': formatDuration(usage.cpuMillis),
      'Heap allocated': formatBytes(usage.allocatedBytes),
    }
  );
}

/** One step with its failure, result, inputs, attempts and log. */
export function StepPanel({ details, path, onClose }: { details: RunDetails; path: string; onClose: () => void }) {
  const { run } = details;
  const polled = useGet('/api/v1/runs/{id}/step', { path: { id: run.id }, query: { ...FOLDED, path } });
  // After a mark or a retry, the run lacks the step until it reaches the step again.
  const isReset = polled.error?.code === 'STEP_UNKNOWN' && polled.data !== undefined;
  return (
    <Dialog title={formatStep(path)} onClose={onClose} side>
      <Loaded of={isReset ? { ...polled, error: undefined } : polled}>
        {({ step, attempts, inputs, inputCount, poll }) => {
          if (isReset) return <Empty title="The run has not reached this step again" />;
          const failure = step.state === 'failed' || step.state === 'retrying' ? attempts.at(-1)?.failure : undefined;
          const isTask = step.kind === 'task' || step.kind === 'undo';
          return (
            <>
              <div className="row">
                <StateBadge state={stateOf(step)} />
                <span className="muted grow wrap">{!failure && step.note}</span>
                <StepActions details={details} step={step} />
              </div>
              {failure && (
                <Notice tone={step.state === 'failed' ? 'bad' : 'warn'}>
                  <div className="stack tight">
                    <FailureText failure={failure} />
                  </div>
                </Notice>
              )}
              <Facts
                facts={{
                  Run: <Link to={runLink(run)}>{run.id}</Link>,
                  Date: run.date && formatRunDate(run.date),
                  Kind: kindOfStep(step),
                  'Waits for': poll && <AwaitedRun poll={poll} />,
                  Checks: poll && formatCount(poll.checks),
                  Began: formatDateTime(step.startedAt),
                  Time: <RunTime of={step} />,
                  Attempt: isTask && formatShare(step.attempts, step.attemptLimit),
                  Node: step.node,
                  [step.state === 'retrying' ? 'Next attempt' : poll ? 'Next check' : 'Ends']: step.dueAt && (
                    <Ago time={step.dueAt} />
                  ),
                  ...usageFacts(attempts.at(-1)),
                }}
              />
              <Card title="Log" flush>
                <RunLog details={details} step={path} />
              </Card>
              {step.resultBytes !== undefined && (
                <Card title="Result">
                  <Value key={step.since} id={run.id} query={{ step: path }} />
                </Card>
              )}
              {inputs.length > 0 && (
                <Card
                  title="Inputs"
                  hint={
                    inputCount > inputs.length
                      ? `The first ${inputs.length} of ${formatCount(inputCount)} steps`
                      : 'The steps that it depends on'
                  }
                  flush
                >
                  <Table
                    label="Inputs"
                    columns={inputColumns}
                    rows={inputs}
                    onRowClick={(input) => openStep(input.path)}
                    maxHeight={220}
                  />
                </Card>
              )}
              {isTask && (
                <Card title="Attempts" flush>
                  <Table label="Attempts" columns={attemptColumns(details)} rows={attempts} maxHeight={220} />
                </Card>
              )}
            </>
          );
        }}
      </Loaded>
    </Dialog>
  );
}
