import type { ReactNode } from 'react';
import type { Schemas } from '../../api/client';
import { get } from '../../api/useGet';
import { useQueryParam } from '../../app/router';
import { Card, ChoiceField, Empty, LogViewer, type LogRequest } from '../../components';
import { formatBytes } from '../../text/format';
import { silentText, useNodeChoices } from '../cluster/links';

const FIRST_LINES = 2000;

interface ClusterLogProps {
  source: string;
  read: (query: LogRequest & { tail: number }, signal: AbortSignal) => Promise<Schemas['LogPart']>;
  controls?: ReactNode;
  empty?: ReactNode;
}

function ClusterLog({ read, ...viewer }: ClusterLogProps) {
  async function readPart(request: LogRequest, signal: AbortSignal) {
    const { lines, nextOffset, ended, missedBytes, silent } = await read({ ...request, tail: FIRST_LINES }, signal);
    const gap =
      missedBytes > 0
        ? [{ text: `(${formatBytes(missedBytes)} of older output were deleted)`, tone: 'warn' as const }]
        : [];
    return { lines: [...gap, ...lines], nextOffset, ended, warning: silentText(silent) };
  }
  return (
    <Card flush>
      <LogViewer {...viewer} read={readPart} serverSearches maxHeight={640} />
    </Card>
  );
}

export function NodeLog({ name }: { name: string }) {
  return (
    <ClusterLog
      source={`node ${name}`}
      read={(query, signal) => get('/api/v1/nodes/{name}/log', { path: { name }, query }, signal)}
    />
  );
}

/** The output of a submitted job's main class. */
export function JobLog({ id }: { id: string }) {
  return (
    <ClusterLog
      source={`job ${id}`}
      read={(query, signal) => get('/api/v1/jobs/{id}/log', { path: { id }, query }, signal)}
    />
  );
}

/** The output of a job's tasks and actors. */
export function TaskLog({ id }: { id: string }) {
  const [node, setNode] = useQueryParam('on');
  const [actor, setActor] = useQueryParam('actor');
  const only = { node: node || undefined, actor: actor || undefined };
  return (
    <ClusterLog
      source={JSON.stringify([id, only])}
      read={(query, signal) =>
        get('/api/v1/jobs/{id}/task-log', { path: { id }, query: { ...query, ...only } }, signal)
      }
      controls={
        <>
          <ChoiceField label="Node" value={node} onChange={setNode} choices={useNodeChoices()} />
          {actor && <ChoiceField label="Actor" value={actor} onChange={setActor} choices={[]} />}
        </>
      }
      empty={<Empty title="No output">Lines that tasks and actors print appear here.</Empty>}
    />
  );
}

interface NamedTask {
  job: string;
  task: string;
}

/** The output of the tasks of one name, such as the attempts of a trial. It begins with their `earlier` output. */
export function NamedTaskLog({ present, earlier }: { present: NamedTask; earlier: NamedTask[] }) {
  async function read(query: LogRequest & { tail: number }, signal: AbortSignal) {
    async function readTask({ job, task }: NamedTask) {
      const part = await get('/api/v1/jobs/{id}/task-log', { path: { id: job }, query: { ...query, task } }, signal);
      return { ...part, lines: part.lines.map((line) => line.replace(`(${task} `, '(')) };
    }
    const before = query.offset === undefined ? await Promise.all(earlier.map(readTask)) : [];
    const part = await readTask(present);
    return { ...part, lines: [...before, part].flatMap(({ lines }) => lines) };
  }
  return (
    <ClusterLog
      source={JSON.stringify(present)}
      read={read}
      empty={<Empty title="No output">Nothing was printed, or the nodes no longer have the lines.</Empty>}
    />
  );
}
