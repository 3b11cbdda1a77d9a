import { Elapsed } from '../../components';
import { formatDuration } from '../../text/format';
import { hasEnded, type Run } from './run';

/** The duration of a run. It counts up until the run's end, without a request. */
export function RunTime({ run }: { run: Run }) {
  return hasEnded(run.state) ? formatDuration(run.durationMillis) : <Elapsed from={run.startedAt} />;
}
