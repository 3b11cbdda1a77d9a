import type { Schemas } from '../../api/client';
import { useGet } from '../../api/useGet';
import { Link } from '../../app/router';
import { plural } from '../../text/format';
import { describeAwaitedRun, FOLDED, workflowLink } from './run';

type Poll = Schemas['RunPoll'];

/** The run that a `wait-for` or a `start` waits for, with a link to its workflow. */
export function AwaitedRun({ poll }: { poll?: Poll }) {
  if (!poll?.workflow) return describeAwaitedRun(poll);
  return (
    <>
      a run of <Link to={workflowLink(poll.workflow)}>{poll.workflow}</Link>
    </>
  );
}

export function LastCheck({ poll: { checks, lastOutput } }: { poll: Poll }) {
  return (
    lastOutput && (
      <p className="wrap">
        After {plural(checks, 'check')}: {lastOutput}
      </p>
    )
  );
}

/** Says what a step has waited for until its time was up. Other steps than waits show nothing. */
export function ExpiredWait({ id, path }: { id: string; path: string }) {
  const poll = useGet('/api/v1/runs/{id}/step', { path: { id }, query: { ...FOLDED, path } }).data?.poll;
  return (
    poll && (
      <div>
        <p>
          It waited for <AwaitedRun poll={poll} />.
        </p>
        <LastCheck poll={poll} />
      </div>
    )
  );
}
