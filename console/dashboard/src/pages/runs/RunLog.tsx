import { concernsRun } from '../../api/runFeed';
import { get } from '../../api/useGet';
import { Empty, LogViewer, type ReadLog } from '../../components';
import { formatClock } from '../../text/format';
import { formatStep, withoutEngineFrames, withoutRepeatedMessage, type RunDetails } from './run';

/** The output and the exceptions of all steps, or of one. */
export function RunLog({ details: { run, retries }, step }: { details: RunDetails; step?: string }) {
  const read: ReadLog = async ({ offset }, signal) => {
    const part = await get(
      '/api/v1/runs/{id}/logs',
      { path: { id: run.id }, query: { step, offset: Number(offset ?? 0) } },
      signal,
    );
    const tones = { output: undefined, failure: 'bad', notice: 'idle' } as const;
    return {
      lines: part.entries.map((entry) => ({
        text: entry.kind === 'failure' ? withoutRepeatedMessage(withoutEngineFrames(entry.text)) : entry.text,
        prefix: [entry.time && formatClock(entry.time), entry.step !== step && formatStep(entry.step)]
          .filter(Boolean)
          .join(' '),
        tone: tones[entry.kind],
      })),
      nextOffset: String(part.nextOffset),
      ended: part.ended,
      more: part.more,
    };
  };
  return (
    <LogViewer
      source={JSON.stringify([run.id, retries, step])}
      read={read}
      follows={(changes) => concernsRun(changes, run.id)}
      maxHeight={step ? 320 : undefined}
      empty={<Empty title="Nothing was printed" />}
    />
  );
}
