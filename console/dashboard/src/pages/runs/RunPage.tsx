import { useGet } from '../../api/useGet';
import { useQueryParam } from '../../app/router';
import { Card, Tabs } from '../../components';
import { RunAssets } from '../assets/RunAssets';
import { About } from './About';
import { Artifacts } from './Artifacts';
import { Children } from './Children';
import { Graph } from './Graph';
import { Notices } from './Notices';
import { Progress } from './Progress';
import { FOLDED, hasEnded, type RunDetails } from './run';
import { RunFrame } from './RunFrame';
import { RunLog } from './RunLog';
import { StartButton } from './StartButton';
import { StepPanel } from './StepPanel';
import { StepTable } from './StepTable';
import { Timeline } from './Timeline';
import { Value } from './Value';

export function RunPage({ id }: { id: string }) {
  return (
    <RunFrame id={id} actions={({ run }) => hasEnded(run.state) && <StartButton only={run.workflow} />}>
      {(details) => <Sections details={details} />}
    </RunFrame>
  );
}

function Sections({ details }: { details: RunDetails }) {
  const { run } = details;
  const params = { path: { id: run.id }, query: FOLDED };
  const progress = useGet('/api/v1/runs/{id}/progress', params, { until: ({ provisional }) => !provisional });
  const [step, setStep] = useQueryParam('step');
  const hasSteps = run.kind === 'workflow' || !!progress.data?.steps;
  return (
    <>
      <Notices details={details} progress={progress.data} />
      {hasSteps && <Progress progress={progress} />}
      <Children run={run} />
      <Tabs
        tabs={[
          hasSteps && { id: 'timeline', label: 'Timeline', content: <Timeline details={details} /> },
          hasSteps && { id: 'graph', label: 'Graph', content: <Graph run={run} names={progress.data?.names ?? []} /> },
          hasSteps && {
            id: 'steps',
            label: 'Steps',
            count: progress.data?.steps,
            content: <StepTable run={run} names={progress.data?.names.map(({ name }) => name) ?? []} />,
          },
          hasSteps && {
            id: 'logs',
            label: 'Logs',
            content: (
              <Card flush>
                <RunLog details={details} />
              </Card>
            ),
          },
          run.kind === 'workflow' && { id: 'values', label: 'Input and result', content: <Values details={details} /> },
          hasSteps && { id: 'artifacts', label: 'Artifacts', content: <Artifacts run={run} /> },
          run.kind === 'workflow' && { id: 'assets', label: 'Assets', content: <RunAssets id={run.id} /> },
          { id: 'about', label: 'History', content: <About details={details} /> },
        ]}
      />
      {step && <StepPanel key={step} details={details} path={step} onClose={() => setStep(undefined)} />}
    </>
  );
}

function Values({ details: { run } }: { details: RunDetails }) {
  return (
    <div className="columns">
      <Card title="Input">
        <Value id={run.id} query={{ of: 'input' }} />
      </Card>
      <Card title="Result">
        {run.state === 'succeeded' ? (
          <Value key={run.since} id={run.id} query={{}} />
        ) : (
          <p className="muted">The run has a result when it has succeeded.</p>
        )}
      </Card>
    </div>
  );
}
