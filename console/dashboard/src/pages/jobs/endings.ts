/** What the cluster's events say about programs and nodes that are gone. */
import type { Schemas } from '../../api/client';
import { useGet } from '../../api/useGet';

type ClusterEvent = Schemas['ClusterEvent'];

export interface EndedProgram {
  driver: string;
  name: string;
  time: string;
  cause: string;
}

const BEGAN = /^job (.*) began: driver-\d+, pid \d+$/s;
const ENDED = /^the job of driver-\d+ (?:ended|was lost): (.*)$/s;

function useEvents(search: string): ClusterEvent[] {
  const query = { search, internal: false, limit: 200 };
  return useGet('/api/v1/events', { query }, { everyMillis: 5000 }).data?.items ?? [];
}

/** The programs that have ended last, or only the one of a driver. Only the event of a program's start has its name. */
export function useEndedPrograms(driver?: string): EndedProgram[] {
  const starts = useEvents(` began: ${driver ? `${driver},` : 'driver-'}`);
  const names = new Map(starts.map(({ subject, text }) => [subject, BEGAN.exec(text)?.[1]]));
  return useEvents(`the job of ${driver ? `${driver} ` : 'driver-'}`).flatMap(({ subject, text, time }) => {
    const cause = ENDED.exec(text)?.[1];
    return cause === undefined ? [] : [{ driver: subject, name: names.get(subject) ?? subject, time, cause }];
  });
}

/** The names of the nodes that have died or left since then. */
export function useNodesGoneSince(millis: number): string[] {
  const events = [...useEvents(') died: '), ...useEvents(') left the cluster')];
  const gone = events.filter(({ subject, text, time }) => text.startsWith(`${subject} (`) && Date.parse(time) > millis);
  return [...new Set(gone.map(({ subject }) => subject))];
}
