import { Fragment } from 'react';
import type { Schemas } from '../../api/client';
import { setQuery } from '../../app/router';
import { Card, UsageBar } from '../../components';
import { formatBytes, formatCount, formatDuration, formatNumber, formatPercent, formatWord } from '../../text/format';
import { nodeLink } from '../cluster/links';
import { formatStep } from '../runs/run';
import { ticks } from '../runs/ticks';
import { ACTIVITIES, area, axisOfBars, axisOfLoad, lanes, machineFigures, parts, stacked } from './stream';
import type { Axis, Bar, NodeWork } from './stream';

const MAX_TICKS = 6;
/** Bars that are narrower than this share of the axis get no border, which would hide them. */
const MIN_BORDERED = 0.006;
const MIN_WIDTH = 0.001;
const MIN_FAILED_WIDTH = 0.005;

interface Props {
  job: Schemas['JobProgress'];
  showsBars: boolean;
  isAtWork: boolean;
}

/** What each node has done over time: a bar for each task, or their sums. */
export function TaskStream({ job: { nodes, nodeCount }, showsBars, isAtWork }: Props) {
  const hasAllBars = nodes.every((node) => node.hasAllBars);
  const whole = axisOfLoad(nodes);
  const axis = showsBars ? axisOfBars(nodes) : whole;
  const choice = (id: string, label: string, isOn: boolean) => (
    <button type="button" className="button small" aria-pressed={isOn} onClick={() => setQuery({ stream: id })}>
      {label}
    </button>
  );
  const meaning = showsBars
    ? `Each bar is a task${hasAllBars || !axis ? '' : `, in the last ${formatDuration(axis.to - axis.from)} of work`}`
    : 'The height is the number of running tasks. The dashed line is one for each CPU';
  return (
    <Card
      title="Tasks by node"
      hint={
        meaning + (nodeCount > nodes.length ? `. The busiest ${nodes.length} of ${formatCount(nodeCount)} nodes` : '')
      }
      actions={
        <>
          {choice('tasks', 'Single tasks', showsBars)}
          {choice('sums', 'Sums', !showsBars)}
        </>
      }
    >
      <div className={`stream ${nodes.length > 4 ? 'dense' : ''}`}>
        {nodes.map((node) => (
          <Fragment key={node.name}>
            <div className="truncate">
              {nodeLink(node.name)}
              <div className="muted">
                {formatNumber(node.cpus)} {node.cpus === 1 ? 'CPU' : 'CPUs'}
              </div>
            </div>
            <svg viewBox="0 0 1 1" preserveAspectRatio="none" role="img" aria-label={`Tasks on ${node.name}`}>
              {axis && (showsBars ? <Bars node={node} axis={axis} /> : <Sums node={node} axis={axis} />)}
            </svg>
            <Machine node={node} axis={whole} isAtWork={isAtWork} />
          </Fragment>
        ))}
        <div className="stream-axis">
          {axis &&
            ticks(axis.to - axis.from, [], MAX_TICKS).map(({ millis }) => (
              <span key={millis} style={{ left: `${(100 * millis) / (axis.to - axis.from)}%` }}>
                {millis === 0 ? '0' : formatDuration(millis)}
              </span>
            ))}
        </div>
        <span className="muted stream-machine">Whole machine, {isAtWork ? 'now' : 'mean and peak'}</span>
      </div>
      <div className="legend">
        <Key kind="computing" text="Computing" />
        <Key kind="moving" text="Moving data" />
        <Key kind="waiting" text="Waiting for other tasks, data or Python's start" />
        {showsBars && <Key kind="failed" text="Failed" />}
        <Key kind="unused" text="No task" />
      </div>
    </Card>
  );
}

function Key({ kind, text }: { kind: string; text: string }) {
  return (
    <span className={`stream-${kind}`}>
      <i className="swatch" />
      {text}
    </span>
  );
}

function Bars({ node, axis }: { node: NodeWork; axis: Axis }) {
  const rows = lanes(node.bars.filter((bar) => bar.start + bar.millis >= axis.from));
  const height = 1 / Math.max(rows.length, node.cpus);
  const length = axis.to - axis.from;
  return rows.map((lane, row) =>
    lane.map((bar) => (
      <g key={`${row} ${bar.start}`} className={bar.millis / length > MIN_BORDERED ? 'bordered' : undefined}>
        <title>{describe(bar)}</title>
        {parts(bar).map(({ activity, start, millis }) => (
          <rect
            key={activity}
            className={`stream-${bar.state === 'FAILED' ? 'failed' : activity}`}
            x={(start - axis.from) / length}
            width={Math.max(
              millis / length,
              (bar.state === 'FAILED' ? MIN_FAILED_WIDTH : MIN_WIDTH) * (millis / bar.millis),
            )}
            y={1 - (row + 0.96) * height}
            height={0.92 * height}
          />
        ))}
      </g>
    )),
  );
}

function describe(bar: Bar): string {
  if (bar.state === 'FETCHING') return `Fetch of a value from another process: ${formatDuration(bar.millis)}`;
  const times = parts(bar).map(({ activity, millis }) => `${formatDuration(millis)} ${activity}`);
  return `${formatStep(bar.name)}\n${formatWord(bar.state)}: ${times.join(', ')}`;
}

function Sums({ node: { load, cpus }, axis }: { node: NodeWork; axis: Axis }) {
  const top = Math.max(cpus * 1.1, ...load.map((slice) => stacked(slice, 'waiting')));
  return (
    <>
      {[...ACTIVITIES].reverse().map((activity) => (
        <path
          key={activity}
          className={`stream-${activity}`}
          d={area(load, axis, (slice) => stacked(slice, activity) / top)}
        />
      ))}
      <line x1={0} x2={1} y1={1 - cpus / top} y2={1 - cpus / top} />
    </>
  );
}

function Machine({ node, axis, isAtWork }: { node: NodeWork; axis: Axis | undefined; isAtWork: boolean }) {
  const figures = machineFigures(node.load, isAtWork);
  if (!figures || !axis) return <div className="stream-machine muted">Not measured</div>;
  return (
    <div className="stream-machine">
      <div className="usage">
        CPU {formatPercent(figures.cpu)}
        <svg viewBox="0 0 1 1" preserveAspectRatio="none" role="img" aria-label={`CPU of ${node.name} over time`}>
          <path className="stream-cpu" d={area(node.load, axis, (slice) => slice.cpuLoad ?? 0)} />
        </svg>
      </div>
      <UsageBar
        used={figures.memory}
        total={node.memoryTotalBytes}
        format={formatBytes}
        text={`Memory ${formatBytes(figures.memory)}`}
      />
    </div>
  );
}
