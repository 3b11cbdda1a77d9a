import type { Schemas } from '../../api/client';
import { useGet } from '../../api/useGet';
import { setQuery, useQueryParam } from '../../app/router';
import { Loaded, Notice, Stat, StateBar, Stats } from '../../components';
import { formatCount, formatNumber } from '../../text/format';
import { FailureText } from '../runs/Notices';
import type { Run } from '../runs/run';
import { RunFrame } from '../runs/RunFrame';
import { BestValueCard } from './ChartCard';
import { CurveCard } from './CurveCard';
import { ImportanceCard } from './ImportanceCard';
import { ParameterCard } from './ParameterCard';
import { OptionCard, RunNote } from './recordedRun';
import { ScatterCard } from './ScatterCard';
import { TrialDialog, TrialTable, type TrialFilters } from './TrialTable';
import { useWhere } from './useWhere';
import { formatValue } from './values';
import './sweeps.css';

/** The order of the bar: ended trials first. */
const STATUSES = [
  'COMPLETED',
  'STOPPED',
  'FAILED',
  'DIVERGED',
  'SILENT',
  'LOST',
  'TIMED_OUT',
  'CANCELLED',
  'RUNNING',
  'RETRYING',
  'PAUSED',
];

export function SweepPage({ id }: { id: string }) {
  return (
    <RunFrame id={id} list={{ label: 'Sweeps', to: '/sweeps' }}>
      {({ run }) => <LoadedSweep run={run} />}
    </RunFrame>
  );
}

function LoadedSweep({ run }: { run: Run }) {
  const sweep = useGet('/api/v1/sweeps/{id}', { path: { id: run.id } });
  return (
    <>
      <RunNote run={run} />
      <Loaded of={sweep}>{(data) => <SweepParts sweep={data} />}</Loaded>
    </>
  );
}

function SweepParts({ sweep }: { sweep: Schemas['Sweep'] }) {
  const where = useWhere();
  const [status] = useQueryParam('status');
  const [text] = useQueryParam('text');
  const [trial, openTrial] = useQueryParam('trial');
  const filters: TrialFilters = {
    where: where.conditions,
    status: status ? [status as Schemas['TrialStatus']] : undefined,
    text: text || undefined,
  };
  const { id, best, firstFailure } = sweep;
  const { repeats } = sweep.options;
  const slowly = sweep.endedTrials > 500 ? 8000 : 3000;
  const coordinates = useGet('/api/v1/sweeps/{id}/coordinates', { path: { id } }, { everyMillis: slowly });
  return (
    <>
      {firstFailure && (
        <Notice tone={best ? 'warn' : 'bad'} title={`First failure: ${firstFailure.trial}`}>
          <FailureText failure={{ message: firstFailure.cause, stack: firstFailure.stack }} />
        </Notice>
      )}
      <Stats>
        <Stat
          label={`Best ${repeats ? 'mean ' : ''}${sweep.objective} (${sweep.direction === 'maximize' ? 'higher' : 'lower'} is better)`}
          value={formatNumber(repeats ? sweep.bestSoFar.values.at(-1) : best?.value)}
          unit={best?.id}
        >
          <span className="muted best-config">
            {Object.entries(best?.config ?? {}).map(([name, value]) => (
              <span key={name} className="truncate">
                {name} <strong>{formatValue(value)}</strong>
              </span>
            ))}
          </span>
        </Stat>
        <Stat label="Trials ended" value={formatCount(sweep.endedTrials)} unit={`of ${formatCount(sweep.trials)}`}>
          <StateBar
            parts={STATUSES.map((state) => ({ state, count: sweep.counts[state] ?? 0 }))}
            total={sweep.trials}
            legend
          />
        </Stat>
        <Stat label="Reports" value={formatCount(sweep.reports)}>
          {sweep.waits.map((wait) => (
            <div key={wait} className="muted">
              {wait}.
            </div>
          ))}
        </Stat>
      </Stats>
      <div className="main-and-side">
        <CurveCard sweep={sweep} filters={filters} onPick={openTrial} />
        <ImportanceCard sweep={sweep} everyMillis={slowly} />
      </div>
      <div className="main-and-side">
        <ScatterCard coordinates={coordinates} conditions={where.conditions} onPick={openTrial} />
        <BestValueCard sweeps={[sweep]} />
      </div>
      <ParameterCard coordinates={coordinates} where={where} />
      <TrialTable sweep={sweep} filters={filters} onPick={openTrial} />
      <OptionCard of={sweep} />
      {trial && (
        <TrialDialog sweep={sweep} trial={trial} onClose={() => setQuery({ trial: undefined, find: undefined })} />
      )}
    </>
  );
}
