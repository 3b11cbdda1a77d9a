import type { Schemas } from '../../api/client';
import { Notice } from '../../components';
import { toneOf } from '../../components/tones';

type Job = Schemas['Job'];

const ENDINGS: Partial<Record<Job['state'], string>> = {
  FAILED: 'has failed',
  STOPPED: 'was stopped',
  CANCELLED: 'was cancelled',
  LOST: 'was lost',
  ENDED: 'has ended',
};

/** Says what became of a job that has not succeeded, or whose outcome is unknown. */
export function Ending({ job: { kind, state, cause } }: { job: Job }) {
  const ending = ENDINGS[state];
  if (!ending) return null;
  const subject = kind === 'ATTACHED' ? 'The program' : 'The job';
  return (
    <Notice tone={toneOf(state)}>
      {subject} {ending}
      {cause ? `: ${cause}` : '.'}
      {state === 'ENDED' && ' It has not told the cluster whether it has succeeded.'}
    </Notice>
  );
}
