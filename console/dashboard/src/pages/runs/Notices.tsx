import type { ReactNode } from 'react';
import type { Schemas } from '../../api/client';
import { Ago, Code, Elapsed, Notice } from '../../components';
import { TERMINAL_CODES } from '../../components/logLines';
import { formatCount, formatShare, plural } from '../../text/format';
import { StepDownloads } from './Artifacts';
import { AwaitedRun, ExpiredWait, LastCheck } from './Checks';
import { formatStep, hasEnded, withoutEngineFrames, withoutRepeatedMessage, type RunDetails } from './run';
import { AnswerButtons } from './Signals';
import { RunNowButton } from './StepActions';
import { openSteps, StepLink } from './StepLink';

type Failure = Schemas['RunFailure'];
type Wait = Schemas['RunWait'];

const MOST_WAITS = 4;
const MAX_LINE_LENGTH = 200;

/** The failure of the run, and what it waits for. */
export function Notices({ details, progress }: { details: RunDetails; progress?: Schemas['RunProgress'] }) {
  const { run, failure } = details;
  const first = progress?.firstFailure;
  const failed = progress?.states.failed ?? 0;
  const waits = hasEnded(run.state) ? [] : (progress?.waits ?? []);
  const shown = waits.filter((wait, index) => index < MOST_WAITS || wait.for === 'signal');
  return (
    <>
      {failure && (
        <FailureNotice failure={failure} failed={failed}>
          {failure.reason === 'timedOut' && failure.step && failure.step === first?.step && (
            <ExpiredWait id={run.id} path={failure.step} />
          )}
        </FailureNotice>
      )}
      {failure?.step && <StepDownloads id={run.id} step={failure.step} />}
      {first && first.step !== failure?.step && (!failure || failed === 1 || first.message !== failure.message) && (
        <FailureNotice failure={first} failed={failure ? 0 : failed} earlier />
      )}
      {!failure && run.note && <Notice tone="warn">{run.note.charAt(0).toUpperCase() + run.note.slice(1)}</Notice>}
      {details.marks?.map(({ steps, as, reason, time }, index) => (
        <Notice
          key={index}
          tone="idle"
          title={
            <>
              Marked as {as} <Ago time={time} />: {steps.map(formatStep).join(', ')}
            </>
          }
        >
          {reason}
        </Notice>
      ))}
      {shown.map((wait) => (
        <WaitNotice key={wait.for + wait.name} details={details} wait={wait} shared={sharesSignal(wait, waits)} />
      ))}
      {waits.length > shown.length && (
        <p className="muted">And {plural(waits.length - shown.length, 'other wait')}. The table of steps lists them.</p>
      )}
    </>
  );
}

interface FailureNoticeProps {
  failure: Failure;
  failed: number;
  /** The failure is the first of a step, and has not ended the run. */
  earlier?: boolean;
  children?: ReactNode;
}

function FailureNotice({ failure, failed, earlier, children }: FailureNoticeProps) {
  const title = failure.step ? (
    <>
      {earlier ? 'First failure: step' : 'Step'} <StepLink path={failure.step} />{' '}
      {!earlier && (failure.reason === 'timedOut' ? 'timed out' : 'failed')}
    </>
  ) : (
    'The run failed outside its steps'
  );
  return (
    <Notice tone={earlier ? 'warn' : 'bad'} title={title}>
      <div className="stack tight">
        <FailureText failure={failure} />
        {children}
        {failed > 1 && (
          <span>
            <button type="button" className="link" onClick={() => openSteps('', 'failed')}>
              Show all {formatCount(failed)} failed steps
            </button>
          </span>
        )}
      </div>
    </Notice>
  );
}

export function FailureText({ failure }: { failure: Pick<Failure, 'message'> & Partial<Failure> }) {
  const message = (failure.plainMessage ?? failure.message).replace(TERMINAL_CODES, '');
  const lastLine = failure.lastLine?.replace(TERMINAL_CODES, '') ?? message;
  const hasSummary = lastLine !== message && (message.trimEnd().includes('\n') || message.length > MAX_LINE_LENGTH);
  const stack = failure.plainMessage === undefined ? failure.stack : undefined;
  const trace = stack && withoutEngineFrames(stack).trimEnd();
  const cause = stack?.match(/^Caused by: .*/gm)?.at(-1);
  return (
    <>
      <p className="wrap">{hasSummary ? lastLine : message}</p>
      {hasSummary && <Code text={withoutRepeatedMessage(message)} maxHeight={160} isError />}
      {cause && !message.includes(cause.slice('Caused by: '.length)) && <p className="wrap">{cause}</p>}
      {trace && trace !== message.trimEnd() && (
        <details>
          <summary className="muted">Stack trace</summary>
          <Code text={trace} />
        </details>
      )}
    </>
  );
}

function sharesSignal(wait: Wait, all: Wait[]): boolean {
  const rivals = all.filter((other) => other.for === 'signal' && other.detail === wait.detail);
  return wait.for === 'signal' && (wait.steps > 1 || rivals.length > 1);
}

/** With `shared`, another step may take the answer, so the question of this one would mislead. */
function WaitNotice({ details: { run, actions }, wait, shared }: { details: RunDetails; wait: Wait; shared: boolean }) {
  const question = shared ? undefined : wait.question;
  const awaited = {
    resources: run.state === 'paused' ? 'for the run to resume' : 'for a free node',
    signal: `for the signal ${wait.detail}`,
    timer: wait.loop ? 'for the next round' : 'for a timer',
    run: (
      <>
        for <AwaitedRun poll={wait.poll} />
      </>
    ),
    pool: `for a slot in the pool ${wait.detail}`,
    retry:
      wait.steps === 1 && wait.attempts
        ? `for attempt ${formatShare(wait.attempts + 1, wait.attemptLimit)}`
        : 'for another attempt',
  }[wait.for];
  const title = (
    <>
      {wait.steps === 1 ? (
        <StepLink path={wait.step} name={wait.loop} />
      ) : (
        `${formatCount(wait.steps)} steps of ${formatStep(wait.name)}`
      )}{' '}
      {wait.steps === 1 ? 'waits' : 'wait'} {awaited}
    </>
  );
  const answer = wait.for === 'signal' && actions.includes('signal') && (
    <AnswerButtons key={wait.step} id={run.id} wait={{ ...wait, question }} />
  );
  const runNow = wait.for === 'retry' && run.state === 'running' && <RunNowButton id={run.id} step={wait.name} />;
  return (
    <Notice
      tone={wait.for === 'signal' || wait.for === 'retry' ? 'warn' : 'idle'}
      title={question ? <span className="question wrap">{question}</span> : title}
      actions={answer || runNow}
    >
      {shared && <p>Several steps wait for this signal. Any one of them takes the next answer.</p>}
      <p className="wrap">
        {question && <>{title}: </>}
        {wait.steps > 1 && 'The oldest: '}
        <Elapsed from={wait.since} /> so far
        {wait.dueAt && (
          <>
            , {wait.for === 'run' ? 'next check' : 'due'} <Ago time={wait.dueAt} />
          </>
        )}
        .{wait.for === 'retry' && ` Last error: ${wait.detail}`}
      </p>
      {wait.poll && <LastCheck poll={wait.poll} />}
    </Notice>
  );
}
