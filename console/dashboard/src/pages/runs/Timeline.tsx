import { useState } from 'react';
import type { Schemas } from '../../api/client';
import { useGet } from '../../api/useGet';
import { useQueryParam } from '../../app/router';
import { Card, Empty, Icon, Loaded, Pager, useNow, useWidth, VirtualList } from '../../components';
import { formatCount, formatDateTime, formatDuration, formatNumber, plural } from '../../text/format';
import { grow } from './growth';
import { describeSpan, PHASES, phases } from './phases';
import { FOLDED, formatExecution, formatMark, formatStep, type RunDetails } from './run';
import { openStep } from './StepLink';
import { ticks } from './ticks';

type Row = Schemas['TimelineRow'];

const PAGE_ROWS = 500;
const ROW_HEIGHT = 28;
const TICK_PIXELS = 90;

/** When steps were queued, ran and waited. It shows one retry of the run at a time, because days may lie between them. */
export function Timeline({ details }: { details: RunDetails }) {
  const { run, retries, replayOf } = details;
  const latest = retries + (replayOf?.copiedExecutions ?? 0);
  const [chosen, choose] = useQueryParam('retry');
  const [name, setName] = useQueryParam('unfold');
  const retry = /^\d{1,6}$/.test(chosen) ? Math.min(Number(chosen), latest) : latest;
  const [paging, setPaging] = useState({ list: '', cursors: [] as string[] });
  const list = `${retry} ${name}`;
  const cursors = paging.list === list ? paging.cursors : [];
  const query = { ...FOLDED, retry, name: name || undefined, limit: PAGE_ROWS, cursor: cursors.at(-1) };
  const polled = useGet('/api/v1/runs/{id}/timeline', { path: { id: run.id }, query }, { keepPrevious: true });
  return (
    <Card flush>
      <div className="toolbar row">
        {name && (
          <button type="button" className="button" onClick={() => setName(undefined)}>
            <Icon name="left" size={12} /> All steps
          </button>
        )}
        {latest > 0 && (
          <select
            aria-label="Execution"
            value={retry}
            onChange={(event) => choose(Number(event.target.value) === latest ? undefined : event.target.value)}
          >
            {Array.from({ length: latest + 1 }, (_, number) => (
              <option key={number} value={number}>
                {formatExecution(details, number)}
              </option>
            ))}
          </select>
        )}
        <span className="muted grow wide-only">{polled.data && `From ${formatDateTime(polled.data.startedAt)}`}</span>
        <div className="legend">
          {[...phases.map((phase) => [phase, PHASES[phase]]), ['failed', 'Failed']].map(([phase, label]) => (
            <span key={phase} className={`phase-${phase}`}>
              <i className="swatch" />
              {label}
            </span>
          ))}
        </div>
      </div>
      <Loaded of={polled}>
        {(page) =>
          page.total === 0 ? (
            <Empty title="No step has begun" />
          ) : (
            <>
              <Chart key={list + cursors.length} timeline={page} receivedAt={polled.receivedAt} onUnfold={setName} />
              <Pager
                page={page}
                skipped={cursors.length * PAGE_ROWS}
                onBack={cursors.length > 0 ? () => setPaging({ list, cursors: cursors.slice(0, -1) }) : undefined}
                onNext={(cursor) => polled.loading || setPaging({ list, cursors: [...cursors, cursor] })}
              />
            </>
          )
        }
      </Loaded>
    </Card>
  );
}

interface ChartProps {
  timeline: Schemas['RunTimeline'];
  receivedAt?: number;
  onUnfold: (name: string) => void;
}

function Chart({ timeline, receivedAt, onUnfold }: ChartProps) {
  const now = useNow();
  const { items, lengthMillis, breaks } = grow(timeline, now - (receivedAt ?? now));
  const [axis, width] = useWidth();
  const marks = ticks(lengthMillis, breaks, Math.floor(width / TICK_PIXELS));
  const percent = (millis: number) => `${(100 * millis) / lengthMillis}%`;
  const place = ({ fromMillis, toMillis }: { fromMillis: number; toMillis: number }) => ({
    left: percent(fromMillis),
    width: percent(toMillis - fromMillis),
  });
  function row(index: number) {
    const item = items[index];
    if (!item) return null;
    return (
      <button
        type="button"
        className="timeline-row"
        onClick={() => (item.load ? onUnfold(item.title) : openStep(item.title))}
      >
        <span className="timeline-title" title={item.title}>
          <bdi>
            {formatStep(item.title)} {item.load && <span className="muted">× {formatCount(item.steps)}</span>}
            {item.mark && <span className="toned tone-warn">{formatMark(item.mark)}</span>}
          </bdi>
        </span>
        <span className="timeline-track">
          {marks.map(({ position }) => (
            <i key={position} className="timeline-line" style={{ left: percent(position) }} />
          ))}
          {breaks.map((pause) => (
            <i key={pause.fromMillis} className="timeline-break" style={place(pause)} />
          ))}
          {item.load && <Load row={item} load={item.load} growth={lengthMillis / timeline.lengthMillis} />}
          {item.spans?.map((span, position) => (
            <i
              key={position}
              className={`timeline-span phase-${span.failed ? 'failed' : span.phase}`}
              style={place(span)}
              title={describeSpan(span)}
            />
          ))}
        </span>
      </button>
    );
  }
  return (
    <div className="timeline">
      <div className="timeline-row timeline-axis muted" aria-hidden="true">
        <span />
        <div className="timeline-track" ref={axis}>
          {marks.map(({ position, millis }) => (
            <span key={position} style={{ left: percent(position) }}>
              {position === 0 ? '0' : `${position > millis ? '+' : ''}${formatDuration(millis)}`}
            </span>
          ))}
          {breaks.map((pause) => (
            <span
              key={pause.fromMillis}
              className="timeline-pause"
              style={place(pause)}
              title={`No task ran for ${formatDuration(pause.durationMillis)}. This time is shortened.`}
            >
              {formatDuration(pause.durationMillis)}
            </span>
          ))}
        </div>
      </div>
      <VirtualList label="Timeline" count={items.length} rowHeight={ROW_HEIGHT} maxHeight={560} row={row} />
    </div>
  );
}

/**
 * The number of steps in each phase over time, stacked. Failures are marks above them. The open steps fill the part
 * by which the axis has grown.
 */
function Load({ row, load, growth }: { row: Row; load: NonNullable<Row['load']>; growth: number }) {
  const parts = load.failed.length;
  const stacked = (count: number) =>
    Array.from({ length: parts + 1 }, (_, part) =>
      phases.slice(0, count).reduce((total, phase) => total + (load[phase][part] ?? load.open[phase] ?? 0), 0),
    );
  const peak = Math.max(...stacked(phases.length));
  // Even a few running steps among thousands of queued ones stay visible.
  const height = (amount: number) => (amount > 0 ? Math.max(0.15, amount / peak) : 0);
  const outline = (heights: number[]) =>
    `M0 1${heights.map((amount) => `V${1 - height(amount)}`).join('h1')}H${parts * growth}V1z`;
  return (
    <svg viewBox={`0 0 ${parts * growth} 1`} preserveAspectRatio="none">
      <title>{`${plural(row.steps, 'step')}, up to ${formatNumber(Math.ceil(peak))} at once. Click to list them.`}</title>
      {phases
        .map((phase, index) => <path key={phase} className={`phase-${phase}`} d={outline(stacked(index + 1))} />)
        .reverse()}
      <path
        className="phase-failed"
        d={load.failed.map((count, part) => (count > 0 ? `M${part} 0h1v0.3h-1z` : '')).join('')}
      />
    </svg>
  );
}
