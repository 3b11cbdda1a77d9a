import type { Schemas } from '../../api/client';
import { Elapsed } from '../../components';
import { formatDuration } from '../../text/format';
import { hasEnded, type Run } from './run';

/** The duration of a run or a step. It counts up until the end, without a request. */
export function RunTime({ of }: { of: Run | Schemas['Step'] }) {
  return hasEnded(of.state) ? formatDuration(of.durationMillis) : <Elapsed from={of.startedAt} />;
}
