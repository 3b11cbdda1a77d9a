import { useLayoutEffect, useRef, useState, type KeyboardEvent } from 'react';
import type { Schemas } from '../../api/client';
import { Link, navigate, setQuery } from '../../app/router';
import { Icon, toneOf } from '../../components';
import type { IconName } from '../../components/Icon';
import { formatDateTime, formatDuration, formatWord, plural } from '../../text/format';
import {
  formatRunDate,
  formatStep,
  formatVersion,
  hasEnded,
  outcomeOf,
  runLink,
  stepsLink,
  type Run,
} from '../runs/run';
import { activeMillis, cellOf, hoursOf, spans, type GridColumn } from './grid';

/** Signs tell the states apart without their colours. */
const SIGNS: Record<Schemas['StepState'] | 'rejected' | 'marked', IconName> = {
  marked: 'pencil',
  rejected: 'close',
  succeeded: 'check',
  cached: 'copy',
  failed: 'close',
  running: 'right',
  waiting: 'clock',
  queued: 'menu',
  retrying: 'alert',
  skipped: 'dash',
  cancelled: 'close',
};

const MOVES: Record<string, [number, number]> = {
  ArrowLeft: [-1, 0],
  ArrowRight: [1, 0],
  ArrowUp: [0, -1],
  ArrowDown: [0, 1],
  Home: [-Infinity, 0],
  End: [Infinity, 0],
};

const dateOf = (run: Run) => (run.date ? formatRunDate(run.date) : formatDateTime(run.startedAt));
const monthOf = (run: Run) =>
  new Date(dateOf(run).slice(0, 10)).toLocaleDateString('en-US', { month: 'short', year: 'numeric', timeZone: 'UTC' });

function describeDuration(column: GridColumn): string {
  const idle = column.steps?.idleMillis;
  return formatDuration(activeMillis(column)) + (idle ? `, and ${formatDuration(idle)} until it was retried` : '');
}

/** A heading above one or two columns has no room for the year. */
const formatMonth = (month: string, columns: number) => (columns < 3 ? month.slice(0, 3) : month);

/** Describes the steps of one name, or without a name the whole run. */
function describe(column: GridColumn, name?: string): string {
  const { run, steps } = column;
  const cell = cellOf(column, name ?? '');
  const { durationMillis, attempts = 0, error } = cell ?? {};
  const isKnown = attempts > 0 || (steps && steps.nameCount === steps.cells.length);
  const facts = name
    ? [
        `${formatStep(name)} ${isKnown ? outcomeOf(cell).text : 'not loaded'}`,
        durationMillis && formatDuration(durationMillis),
        attempts > 1 && plural(attempts, 'attempt'),
        error,
      ]
    : [run.state, hasEnded(run.state) && describeDuration(column), run.error ?? run.note];
  return [run.id, dateOf(run), ...facts].filter(Boolean).join(' · ');
}

function open(column: GridColumn, name: string): void {
  const cell = cellOf(column, name);
  if (cell?.path && !cell.states.waiting) setQuery({ run: column.run.id, step: cell.path });
  else navigate(stepsLink(column.run, name));
}

/** A column for each run and a row for each name of a step. It is one stop of the Tab key; the arrows move within it. */
export function RunGrid({ columns, names }: { columns: GridColumn[]; names: string[] }) {
  const box = useRef<HTMLDivElement>(null);
  const [focus, setFocus] = useState<{ id: string; name?: string }>();
  const focused = columns.find(({ run }) => run.id === focus?.id);
  const x = focused ? columns.indexOf(focused) : columns.length - 1;
  const y = names.indexOf(focus?.name ?? '') + 1;
  const longest = Math.max(1, ...columns.map((column) => activeMillis(column) ?? 0));
  const hours = hoursOf(columns.map(({ run }) => dateOf(run)));
  useLayoutEffect(() => void box.current?.scrollTo({ left: box.current.scrollWidth }), []);

  function move(event: KeyboardEvent) {
    const step = event.altKey ? undefined : MOVES[event.key];
    if (!step) return;
    event.preventDefault();
    const row = event.currentTarget.children[y + step[1]];
    row?.querySelectorAll<HTMLElement>('[tabindex]')[Math.max(0, Math.min(columns.length - 1, x + step[0]))]?.focus();
  }

  function control(column: GridColumn, name?: string) {
    const title = describe(column, name);
    const tabIndex = column === columns[x] && name === names[y - 1] ? 0 : -1;
    return { title, 'aria-label': title, tabIndex, onFocus: () => setFocus({ id: column.run.id, name }) };
  }

  return (
    <>
      <div ref={box} className="run-grid">
        <table role="grid" aria-label="Steps of each run">
          <thead>
            <Headings labels={columns.map(({ run }) => monthOf(run))} format={formatMonth} />
            <Headings
              labels={columns.map(({ run }) => dateOf(run).slice(0, 10))}
              format={(day) => String(Number(day.slice(8)))}
            />
            {hours && <Headings title="Hour" labels={hours} format={(hour) => hour.slice(-2)} />}
          </thead>
          <tbody onKeyDown={move}>
            <tr>
              <th scope="row">
                Run <div className="muted">up to {formatDuration(longest)}</div>
              </th>
              {columns.map((column) => (
                <td key={column.run.id}>
                  <Link
                    className={`run-bar tone-${toneOf(column.run.state)}`}
                    to={runLink(column.run)}
                    {...control(column)}
                  >
                    <i style={{ height: `${(100 * (activeMillis(column) ?? 0)) / longest}%` }} />
                  </Link>
                </td>
              ))}
            </tr>
            {names.map((name) => (
              <tr key={name}>
                <th scope="row" title={name}>
                  <div className="step-name truncate">{formatStep(name)}</div>
                </th>
                {columns.map((column) => {
                  const cell = cellOf(column, name);
                  return (
                    <td key={column.run.id}>
                      <button type="button" onClick={() => open(column, name)} {...control(column, name)}>
                        <Square state={outcomeOf(cell).state} repeated={cell && cell.attempts > 1} />
                      </button>
                    </td>
                  );
                })}
              </tr>
            ))}
          </tbody>
          {columns.some(({ run }) => run.version) && (
            <tfoot>
              <Headings title="Version" labels={columns.map(({ run }) => formatVersion(run.version) ?? '')} />
            </tfoot>
          )}
        </table>
      </div>
      <div className="table-footer grid-footer row">
        <span className="grow wrap">
          {focused
            ? describe(focused, focus?.name)
            : 'Open a square for its log, or a bar for its run. The arrow keys move.'}
        </span>
        <Legend columns={columns} rows={names.length} />
      </div>
    </>
  );
}

function Headings({
  title,
  labels,
  format = String,
}: {
  title?: string;
  labels: string[];
  format?: (label: string, columns: number) => string;
}) {
  return (
    <tr className="muted">
      <th scope="row">{title}</th>
      {spans(labels).map(({ label, count }, index) => (
        <th key={index} scope="col" colSpan={count} title={label}>
          {format(label, count)}
        </th>
      ))}
    </tr>
  );
}

function Square({ state, repeated }: { state?: keyof typeof SIGNS; repeated?: boolean }) {
  const classes = ['square', state && `filled tone-${toneOf(state)}`, repeated && 'repeated'];
  return <span className={classes.filter(Boolean).join(' ')}>{state && <Icon name={SIGNS[state]} size={12} />}</span>;
}

function Legend({ columns, rows }: { columns: GridColumn[]; rows: number }) {
  const cells = columns.flatMap(({ steps }) => steps?.cells ?? []);
  return (
    <>
      {[...new Set(cells.flatMap((cell) => outcomeOf(cell).state ?? []))].map((state) => (
        <span key={state} className="row">
          <Square state={state} /> {formatWord(state)}
        </span>
      ))}
      {columns.some(({ steps }) => steps && steps.nameCount < rows) && (
        <span className="row">
          <Square /> Not started
        </span>
      )}
      {cells.some((cell) => cell.attempts > 1) && (
        <span className="row">
          <Square state="succeeded" repeated /> Several attempts
        </span>
      )}
    </>
  );
}
