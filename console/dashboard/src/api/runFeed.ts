import { Poller } from './poller';

/** Events within this time share one refresh. */
const BATCH_MILLIS = 1_000;

interface FeedPart {
  events: unknown[];
  next: number;
  more: boolean;
  gap: boolean;
}

export interface FeedSetup {
  /** Without a cursor, the answer has only the present one. */
  read: (after: number | undefined, signal: AbortSignal) => Promise<FeedPart>;
  isHidden: () => boolean;
  onChange: () => void;
}

/** Follows the feed of run events. A new cursor counts as a change, because the events before it are unknown. */
export function followFeed({ read, isHidden, onChange }: FeedSetup): Poller<FeedPart> {
  let after: number | undefined;
  const poller = new Poller<FeedPart>({
    load: (signal) => read(after, signal),
    pauseMillis: (part) => (part.events.length > 0 || part.gap ? BATCH_MILLIS : 0),
    isHidden,
    onValue: (part) => {
      const hasChanged = after === undefined || part.events.length > 0 || part.gap;
      // The listeners load the present state, so they need none of the further events.
      after = part.more ? undefined : part.next;
      if (hasChanged) onChange();
    },
    onError: () => {
      after = undefined;
    },
  });
  poller.refresh();
  return poller;
}
