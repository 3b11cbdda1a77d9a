import { useMemo } from 'react';
import type { Schemas } from '../../api/client';
import { useGet } from '../../api/useGet';
import { useQueryParam } from '../../app/router';
import { LineChart, Section, type Series } from '../../components';
import { formatCount } from '../../text/format';
import { needsLogScale } from './axes';
import { ScaleButton, useScale } from './scale';
import type { TrialFilters } from './TrialTable';

const BEST = { label: 'best', color: 'var(--series-1)' };
const RUNNING = { label: 'running', color: 'var(--series-2)' };
const COMPLETED = { label: 'completed', color: 'var(--series-0)' };
const OTHER = { label: 'stopped or waiting', color: 'var(--idle-fill)' };
const FAILED = { label: 'failed', color: 'var(--bad-fill)' };

const KINDS = [BEST, RUNNING, FAILED, COMPLETED, OTHER];

function kindOf(status: Schemas['TrialStatus']) {
  if (status === 'RUNNING') return RUNNING;
  if (status === 'COMPLETED') return COMPLETED;
  return ['FAILED', 'LOST', 'DIVERGED', 'SILENT', 'TIMED_OUT'].includes(status) ? FAILED : OTHER;
}

interface CurveCardProps {
  sweep: Schemas['Sweep'];
  filters: TrialFilters;
  onPick: (trial: string) => void;
}

/** The learning curves of a part of the selected trials. */
export function CurveCard({ sweep, filters, onPick }: CurveCardProps) {
  const [metric, setMetric] = useQueryParam('metric', sweep.objective);
  const polled = useGet(
    '/api/v1/sweeps/{id}/curves',
    { path: { id: sweep.id }, query: { metric, ...filters } },
    { keepPrevious: true },
  );
  const { data } = polled;
  const best = sweep.best?.id;
  // The running trials and the best one are drawn last, so that they lie on top.
  const lines = useMemo(
    () =>
      [...(data?.curves ?? [])]
        .reverse()
        .map(({ status, curve }) => {
          const kind = curve.name === best ? BEST : kindOf(status);
          const series: Series = { label: curve.name, x: curve.steps, y: curve.values, color: kind.color };
          return {
            kind,
            series: {
              ...series,
              width: kind === BEST ? 2.5 : kind === RUNNING ? 2 : 1,
              dots: curve.steps.length === 1,
            },
          };
        })
        .sort((a, b) => KINDS.indexOf(b.kind) - KINDS.indexOf(a.kind)),
    [data, best],
  );
  const series = useMemo(() => lines.map((line) => line.series), [lines]);
  const values = series.flatMap((one) => one.y);
  const scale = useScale('scale', values, needsLogScale(values));
  const shown =
    data &&
    data.curves.length < data.total &&
    `${data.curves.length} of ${formatCount(data.total)}: the best trials, and some of any that run or have failed`;
  return (
    <Section
      title="Learning curves"
      hint={shown}
      of={polled}
      actions={
        <>
          <select aria-label="Metric" value={metric} onChange={(event) => setMetric(event.target.value)}>
            {[...new Set([sweep.objective, ...sweep.curves])].map((name) => (
              <option key={name}>{name}</option>
            ))}
          </select>
          <ScaleButton scale={scale} />
        </>
      }
    >
      {() => (
        <div>
          <LineChart
            label={`${metric} by iteration`}
            x="iteration"
            series={series}
            height={280}
            scale={scale.value}
            onPick={(index) => onPick(series[index]?.label ?? '')}
            legend={KINDS.filter((kind) => lines.some((line) => line.kind === kind))}
          />
        </div>
      )}
    </Section>
  );
}
