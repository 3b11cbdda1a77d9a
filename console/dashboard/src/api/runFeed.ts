import type { Schemas } from './client';
import { Poller } from './poller';

/** Changes within this time share one answer. */
const BATCH_MILLIS = 1_000;

type Part = Schemas['RunChanges'];
export type RunChanges = Omit<Part, 'next'>;

export const ALL: RunChanges = { all: true, runs: [], progress: [] };

export interface FeedSetup {
  /** Without a cursor, the answer has the present one, and `all`. */
  read: (after: string | undefined, signal: AbortSignal) => Promise<Part>;
  onChanges: (changes: RunChanges) => void;
}

/** Follows the changes of runs. After a failure it takes a new cursor, because the server may be another one. */
export function followFeed({ read, onChanges }: FeedSetup): Poller<Part> {
  let after: string | undefined;
  const hasChanges = ({ all, runs, progress }: Part) => all || runs.length > 0 || progress.length > 0;
  const poller = new Poller<Part>({
    load: (signal) => read(after, signal),
    pauseMillis: (part) => (hasChanges(part) ? BATCH_MILLIS : 0),
    isHidden: () => false,
    onValue: (part) => {
      after = part.next;
      if (hasChanges(part)) onChanges(part);
    },
    onError: () => {
      // The loads fail too, so each tab says that its data is old.
      if (after !== undefined) onChanges(ALL);
      after = undefined;
    },
  });
  poller.refresh();
  return poller;
}

/** Whether the state or the progress of this run has changed. */
export function concernsRun({ runs, progress }: RunChanges, id: string): boolean {
  return progress.includes(id) || runs.some((run) => run.id === id);
}

export interface ListFilter {
  kind?: string;
  workflow?: string;
  parent?: string;
}

/** Whether a run that the list may have has another state, or one that it shows has progressed. */
export function concernsList(
  { runs, progress }: RunChanges,
  filter: ListFilter,
  shown: { id: string }[] = [],
): boolean {
  const names = ['kind', 'workflow', 'parent'] as const;
  return (
    runs.some((run) => names.every((name) => !filter[name] || filter[name] === run[name])) ||
    shown.some(({ id }) => progress.includes(id))
  );
}
