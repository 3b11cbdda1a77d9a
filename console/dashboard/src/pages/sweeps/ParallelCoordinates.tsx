import { useEffect, useMemo, useRef, useState, type PointerEvent } from 'react';
import { useStore } from '../../api/store';
import { theme } from '../../app/theme';
import { useWidth } from '../../components';
import {
  conditionsFor,
  isWorseAtTop,
  rangesOf,
  scaled,
  selectedTrials,
  shorten,
  tickText,
  type Axis,
  type AxisData,
} from './axes';
import { paintTrials } from './paintTrials';
import type { Where } from './useWhere';
import './sweeps.css';

const HEIGHT = 300;
const TOP = 38;
const BOTTOM = 18;
const SIDE = 64;
const LEAST_GAP = 100;
const LONGEST_LABEL = 14;

const yOf = (position: number) => TOP + (1 - position) * (HEIGHT - TOP - BOTTOM);

/** The lines of failed trials end beyond the worst value. */
function failedY(axes: Axis[]): number {
  const objective = axes.at(-1);
  return objective && isWorseAtTop(objective) ? TOP - 11 : HEIGHT - 6;
}

/** One line for each trial across its parameters and its value. The best trial comes first, and the failed ones last. */
export function ParallelCoordinates({ data, failed, where }: { data: AxisData[]; failed: number; where: Where }) {
  const [box, room] = useWidth();
  const canvas = useRef<HTMLCanvasElement>(null);
  const colors = useStore(theme);
  const axes = useMemo(() => data.map(scaled), [data]);
  const width = Math.max(room, 2 * SIDE + (axes.length - 1) * LEAST_GAP);
  const gap = (width - 2 * SIDE) / Math.max(1, axes.length - 1);
  const { conditions } = where;

  useEffect(() => {
    if (canvas.current) drawLines(canvas.current, axes, selectedTrials(axes, conditions), failed, { width, gap });
  }, [axes, conditions, failed, width, gap, colors]);

  return (
    <div ref={box} className="coordinates">
      <canvas ref={canvas} style={{ width, height: HEIGHT }} />
      <svg width={width} height={HEIGHT} role="img" aria-label="Parallel coordinates of the trials">
        {axes.map((axis, index) => (
          <BrushedAxis key={axis.column} axis={axis} x={SIDE + index * gap} where={where} />
        ))}
        {failed > 0 && (
          <g className="axis-tick">
            <text x={width - SIDE + 36} y={failedY(axes)}>
              failed
            </text>
          </g>
        )}
      </svg>
    </div>
  );
}

function drawLines(
  canvas: HTMLCanvasElement,
  axes: Axis[],
  selected: boolean[],
  failed: number,
  { width, gap }: { width: number; gap: number },
) {
  paintTrials(canvas, { width, height: HEIGHT }, selected, failed, (pen, trial) => {
    axes.forEach((axis, index) => {
      const value = axis.values[trial];
      if (value != null) pen.lineTo(SIDE + index * gap, yOf(axis.positionOf(value)));
      else if (axis.column === 'value') pen.lineTo(SIDE + index * gap, failedY(axes));
    });
  });
}

function BrushedAxis({ axis, x, where }: { axis: Axis; x: number; where: Where }) {
  const [drag, setDrag] = useState<[number, number]>();
  const positionAt = (event: PointerEvent<SVGElement>) => {
    const top = event.currentTarget.ownerSVGElement?.getBoundingClientRect().top ?? 0;
    return 1 - (event.clientY - top - TOP) / (HEIGHT - TOP - BOTTOM);
  };

  function begin(event: PointerEvent<SVGElement>) {
    event.currentTarget.setPointerCapture(event.pointerId);
    setDrag([positionAt(event), positionAt(event)]);
  }

  function end(event: PointerEvent<SVGElement>) {
    if (!drag) return;
    const isClick = Math.abs(drag[0] - positionAt(event)) < 0.01;
    where.set(axis.column, isClick ? [] : conditionsFor(axis, drag[0], positionAt(event)));
    setDrag(undefined);
  }

  const within = (position: number) => (Number.isNaN(position) ? 0 : Math.min(1, Math.max(0, position)));
  const brushes = drag ? [drag] : (rangesOf(axis, where.conditions) ?? []).map((range) => range.map(axis.positionOf));
  return (
    <g transform={`translate(${x} 0)`}>
      <text className="axis-name" y={16}>
        <title>{axis.name}</title>
        {shorten(axis.name, LONGEST_LABEL)}
        {axis.log && <tspan className="axis-scale"> log</tspan>}
      </text>
      <line y1={yOf(0)} y2={yOf(1)} />
      {brushes.map((ends, index) => {
        const ys = ends.map((position) => yOf(within(position)));
        const top = Math.min(...ys) - 2;
        return (
          <rect key={index} className="brush" x={-7} width={14} y={top} height={Math.max(...ys) + 2 - top} rx={3} />
        );
      })}
      {axis.ticks.map((tick, index) => {
        const text = shorten(tickText(axis, tick), LONGEST_LABEL);
        const labelWidth = 6.6 * text.length + 6;
        return (
          <g key={index} className="axis-tick" transform={`translate(-10 ${yOf(axis.positionOf(tick))})`}>
            <rect x={3 - labelWidth} y={-8} width={labelWidth} height={15} rx={3} />
            <text>{text}</text>
          </g>
        );
      })}
      <rect
        className="axis-grip"
        data-axis={axis.column}
        x={-16}
        width={32}
        y={TOP - 14}
        height={HEIGHT - TOP + 14}
        onPointerDown={begin}
        onPointerMove={(event) => drag && setDrag([drag[0], positionAt(event)])}
        onPointerUp={end}
        onPointerCancel={() => setDrag(undefined)}
      />
    </g>
  );
}
