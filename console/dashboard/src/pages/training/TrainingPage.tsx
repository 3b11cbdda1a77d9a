import type { Schemas } from '../../api/client';
import { useGet } from '../../api/useGet';
import { Ago, Card, Elapsed, Empty, LineChart, Loaded, Notice, Stat, StateBadge, Stats, Table } from '../../components';
import { ABSENT, formatBytes, formatCount, formatDuration, plural } from '../../text/format';
import { FailureText } from '../runs/Notices';
import type { Run } from '../runs/run';
import { RunFrame } from '../runs/RunFrame';
import { needsLogScale } from '../sweeps/axes';
import { OptionCard, RunNote } from '../sweeps/recordedRun';
import { ScaleButton, useScale } from '../sweeps/scale';
import { formatValue } from '../sweeps/values';
import { RankCard, stepMillis } from './RankCard';

type Training = Schemas['Training'];

export function TrainingPage({ id }: { id: string }) {
  return (
    <RunFrame id={id} list={{ label: 'Training', to: '/training' }}>
      {({ run }) => <LoadedTraining run={run} />}
    </RunFrame>
  );
}

function LoadedTraining({ run }: { run: Run }) {
  const { id } = run;
  const training = useGet('/api/v1/training/{id}', { path: { id } });
  return (
    <>
      <RunNote run={run} />
      <Loaded of={training}>
        {(data) => (
          <>
            <Summary training={data} />
            <MetricCards id={id} />
            <RankCard ranks={data.ranks} />
            <div className="columns">
              <AttemptCard attempts={data.attempts} />
              <CheckpointCard checkpoints={data.checkpoints} />
            </div>
            <OptionCard of={data} />
          </>
        )}
      </Loaded>
    </>
  );
}

function Summary({ training }: { training: Training }) {
  const failures = training.attempts.filter((attempt) => attempt.cause);
  const [first] = failures;
  const [checkpoint] = training.checkpoints;
  const recovered = ['running', 'succeeded'].includes(training.attempts.at(-1)?.state ?? '');
  const nodes = new Set(training.ranks.map((rank) => rank.node)).size;
  const perStep = stepMillis(training);
  return (
    <>
      {first && (
        <Notice
          tone={recovered ? 'warn' : 'bad'}
          title={recovered ? 'First failure, after which the run continued' : 'First failure'}
        >
          <FailureText failure={{ message: first.cause ?? '', stack: first.stack }} />
        </Notice>
      )}
      {training.waitsFor && <Notice tone="busy">The run waits for {training.waitsFor}.</Notice>}
      {checkpoint?.problem && (
        <Notice tone="warn" title="The newest checkpoint is only in memory">
          {checkpoint.problem}
        </Notice>
      )}
      <Stats>
        <Stat label="Step" value={formatCount(training.step)}>
          {training.reportedAt && (
            <span className="muted">
              reported <Ago time={training.reportedAt} />
            </span>
          )}
        </Stat>
        <Stat label="Time for a step" value={formatDuration(perStep)} unit={perStep !== undefined && 'on average'} />
        <Stat label="Ranks" value={training.size} unit={nodes > 0 && `on ${plural(nodes, 'node')}`} />
        <Stat label="Checkpoint" value={checkpoint ? `step ${formatCount(checkpoint.step)}` : ABSENT}>
          {checkpoint && <span className="muted">{formatBytes(checkpoint.sizeBytes)}</span>}
        </Stat>
        <Stat label="Failed attempts" value={failures.length} tone={failures.length > 0 ? 'warn' : undefined} />
      </Stats>
    </>
  );
}

/** A metric that only counts the steps, such as `epoch`, needs no chart. */
function countsSteps({ steps, values }: Schemas['Curve']): boolean {
  const offsets = new Set(values.map((value, index) => value - (steps[index] ?? 0)));
  return values.length > 2 && offsets.size === 1 && (offsets.has(0) || offsets.has(-1));
}

function MetricCards({ id }: { id: string }) {
  const curves = useGet('/api/v1/training/{id}/curves', { path: { id }, query: { points: 600 } });
  return (
    <Loaded of={curves}>
      {(data) => (
        <div className="columns">
          {data.curves
            .filter((curve) => !countsSteps(curve))
            .map((curve) => (
              <MetricCard key={curve.name} curve={curve} />
            ))}
        </div>
      )}
    </Loaded>
  );
}

function MetricCard({ curve: { name, steps, values } }: { curve: Schemas['Curve'] }) {
  const scale = useScale(`scale-${name}`, values, needsLogScale(values));
  return (
    <Card
      title={name}
      hint={`${formatValue(values.at(-1)) ?? ABSENT}, the mean of the ranks`}
      actions={<ScaleButton scale={scale} />}
    >
      <LineChart
        label={`${name} by step`}
        x="step"
        series={[{ label: name, x: steps, y: values }]}
        scale={scale.value}
      />
    </Card>
  );
}

function AttemptCard({ attempts }: { attempts: Training['attempts'] }) {
  return (
    <Card title="Attempts" flush>
      <Table
        label="Attempts"
        rows={[...attempts].reverse()}
        columns={[
          { header: 'State', cell: ({ state }) => <StateBadge state={state} /> },
          { header: 'Began', wideOnly: true, cell: ({ beganAt }) => <Ago time={beganAt} /> },
          {
            header: 'Time',
            numeric: true,
            wideOnly: true,
            cell: ({ beganAt, endedAt }) => <Elapsed from={beganAt} to={endedAt} />,
          },
          {
            header: 'Steps',
            numeric: true,
            cell: ({ fromStep = 0, toStep }) => toStep && `${formatCount(fromStep + 1)}–${formatCount(toStep)}`,
          },
          { header: 'Ranks', numeric: true, cell: ({ size }) => size },
          {
            header: 'Cause or nodes',
            grow: true,
            wrap: true,
            cell: ({ cause, resizeReason, nodes }) => cause ?? resizeReason ?? nodes.join(', '),
          },
        ]}
      />
    </Card>
  );
}

function CheckpointCard({ checkpoints }: { checkpoints: Training['checkpoints'] }) {
  return (
    <Card
      title="Checkpoints"
      hint={checkpoints.length > 1 && 'The last commits. Older ones may have been deleted.'}
      flush
    >
      <Table
        label="Checkpoints"
        rows={checkpoints}
        maxHeight={252}
        columns={[
          { header: 'Step', cell: ({ step }) => formatCount(step) },
          { header: 'Committed', grow: true, cell: ({ at, problem }) => problem ?? <Ago time={at} /> },
          { header: 'Size', numeric: true, cell: ({ sizeBytes }) => formatBytes(sizeBytes) },
          { header: 'Commit time', numeric: true, cell: ({ commitMillis }) => formatDuration(commitMillis) },
        ]}
        empty={<Empty title="No checkpoints">Without report(metrics, checkpoint), a restart begins at step 0.</Empty>}
      />
    </Card>
  );
}
