import { useEffect, useMemo, useRef, useState, type MouseEvent } from 'react';
import type { Schemas } from '../../api/client';
import { useStore } from '../../api/store';
import type { Polled } from '../../api/usePoll';
import { theme } from '../../app/theme';
import { Empty, Section, useWidth } from '../../components';
import { formatNumber } from '../../text/format';
import { describeSample, scaled, selectedTrials, type Axis } from './axes';
import { paintTrials } from './paintTrials';
import { HEIGHT, layOut, trialAt, type Point } from './scatter';
import './sweeps.css';

interface ScatterCardProps {
  coordinates: Polled<Schemas['TrialCoordinates']>;
  conditions: readonly string[];
  onPick: (trial: string) => void;
}

/** A plot of the objective against each parameter, with a point for each trial. */
export function ScatterCard({ coordinates, conditions, onPick }: ScatterCardProps) {
  const { data } = coordinates;
  const axes = useMemo(() => data?.axes.map(scaled) ?? [], [data]);
  const selected = useMemo(() => selectedTrials(axes, conditions), [axes, conditions]);
  const objective = axes.find((axis) => axis.column === 'value');
  const parameters = axes.filter((axis) => axis !== objective);
  const hint =
    data &&
    `Each point is a trial.${objective?.log ? ' The values have a logarithmic scale.' : ''}${describeSample(data.trials.length, data.total)}`;
  return (
    <Section title="Value by parameter" hint={hint} of={coordinates}>
      {({ trials, failed }) =>
        !objective || trials.length === 0 ? (
          <Empty title="No trial has a value" />
        ) : (
          <div className="scatter-plots">
            {parameters.map((parameter) => (
              <Plot key={parameter.column} {...{ parameter, objective, trials, failed, selected, onPick }} />
            ))}
          </div>
        )
      }
    </Section>
  );
}

interface PlotProps {
  parameter: Axis;
  objective: Axis;
  trials: string[];
  failed: number;
  selected: boolean[];
  onPick: (trial: string) => void;
}

function Plot({ parameter, objective, trials, failed, selected, onPick }: PlotProps) {
  const [box, width] = useWidth<HTMLElement>();
  const canvas = useRef<HTMLCanvasElement>(null);
  const colors = useStore(theme);
  const [pointer, setPointer] = useState<Point>();
  const scatter = useMemo(() => layOut(parameter, objective, width), [parameter, objective, width]);

  useEffect(() => {
    if (!canvas.current || width === 0) return;
    paintTrials(canvas.current, { width, height: HEIGHT }, selected, failed, (pen, trial) => {
      const point = scatter.points[trial];
      if (!point) return;
      pen.arc(point.x, point.y, 2.5, 0, 2 * Math.PI);
      pen.fill();
    });
  }, [scatter, selected, failed, width, colors]);

  function pick(event: MouseEvent) {
    const trial = trials[trialAt(scatter, placeOf(event)) ?? -1];
    if (trial) onPick(trial);
  }

  const hovered = pointer && trialAt(scatter, pointer);
  const title =
    hovered === undefined
      ? undefined
      : `${trials[hovered]}: ${describe(parameter, hovered)}, ${hovered < trials.length - failed ? describe(objective, hovered) : 'failed'}`;
  return (
    <figure ref={box} className="scatter-plot">
      <svg width={width} height={HEIGHT} aria-hidden>
        {scatter.yLabels.map(({ at, text }) => (
          <g key={at}>
            <line x1={scatter.left} x2={width} y1={at} y2={at} />
            <text x={scatter.left - 6} y={at} textAnchor="end">
              {text}
            </text>
          </g>
        ))}
        {scatter.xLabels.map(({ at, text }) => (
          <text key={at} x={at} y={HEIGHT - 10} textAnchor="middle">
            {text}
          </text>
        ))}
      </svg>
      <canvas
        ref={canvas}
        role="img"
        aria-label={`${objective.name} by ${parameter.name}`}
        title={title}
        style={{ width, height: HEIGHT, cursor: title && 'pointer' }}
        onMouseMove={(event) => setPointer(placeOf(event))}
        onClick={pick}
      />
      <figcaption className="truncate" style={{ paddingLeft: scatter.left }}>
        {parameter.name}
        {parameter.log && <span className="muted"> log</span>}
      </figcaption>
    </figure>
  );
}

function placeOf({ nativeEvent }: MouseEvent): Point {
  return { x: nativeEvent.offsetX, y: nativeEvent.offsetY };
}

function describe(axis: Axis, trial: number): string {
  const value = axis.values[trial] ?? NaN;
  return `${axis.name} ${axis.categories?.[value] ?? formatNumber(value)}`;
}
