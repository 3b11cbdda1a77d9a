import type { Schemas } from '../../api/client';
import { hasEnded } from '../runs/run';

export type GridColumn = Schemas['GridColumn'];

export const cellOf = (column: Pick<GridColumn, 'steps'>, name: string) =>
  column.steps?.cells.find((cell) => cell.name === name);

/** The names of all steps. The fullest run gives their order, and any other name follows the one before it in its run. */
export function stepNames(columns: readonly Pick<GridColumn, 'steps'>[]): string[] {
  const names: string[] = [];
  for (const cells of columns.map(({ steps }) => steps?.cells ?? []).sort((a, b) => b.length - a.length)) {
    let next = 0;
    for (const { name } of cells) {
      if (!names.includes(name)) names.splice(next, 0, name);
      next = names.indexOf(name) + 1;
    }
  }
  return names;
}

/**
 * The ended runs by ascending time, for a chart; of several runs for one date, the last.
 * Charts use the browser's zone, so a run's date is read without its offset, and shows as it does in the grid.
 */
export function endedByTime<T extends { run: Pick<Schemas['Run'], 'state' | 'date' | 'startedAt'> }>(
  columns: readonly T[],
): Map<number, T> {
  return new Map(
    columns
      .filter(({ run }) => hasEnded(run.state))
      .map(
        (column) =>
          [Date.parse(column.run.date?.replace(/Z$|[+-][\d:]{5,8}$/, '') ?? column.run.startedAt), column] as const,
      )
      .sort(([a], [b]) => a - b),
  );
}

/** The duration of a run without the time until its retries. */
export const activeMillis = ({ run, steps }: GridColumn) => steps && Math.max(0, run.durationMillis - steps.idleMillis);

/** Sorts the names by the median of their durations, so that neither one slow run nor a rare step decides. */
export function slowestFirst(names: readonly string[], columns: readonly Pick<GridColumn, 'steps'>[]): string[] {
  const medians = new Map(
    names.map((name) => [name, median(columns.flatMap((column) => cellOf(column, name)?.durationMillis ?? [])) ?? 0]),
  );
  return names.toSorted((a, b) => (medians.get(b) ?? 0) - (medians.get(a) ?? 0));
}

export const median = (values: readonly number[]) => values.toSorted((a, b) => a - b)[Math.floor(values.length / 2)];

/** The day and hour of each date, such as `2026-03-01 14`. Undefined unless a day has runs in different hours. */
export function hoursOf(dates: readonly string[]): string[] | undefined {
  const hours = dates.map((date) => (date.includes(' ') ? date.slice(0, 13) : `${date} 00`));
  const days = dates.map((date) => date.slice(0, 10));
  return new Set(hours).size > new Set(days).size ? hours : undefined;
}

/** Groups neighbours with the same label, for headings that span columns. */
export function spans(labels: readonly string[]): { label: string; count: number }[] {
  const groups: { label: string; count: number }[] = [];
  for (const label of labels) {
    const last = groups.at(-1);
    if (last?.label === label) last.count++;
    else groups.push({ label, count: 1 });
  }
  return groups;
}
