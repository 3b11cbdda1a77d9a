import { useState } from 'react';
import { api, body, type Schemas } from '../../api/client';
import { get } from '../../api/useGet';
import { useQueryParam } from '../../app/router';
import { ActionButton, Card, Code, Empty, SearchField, StateBadge } from '../../components';
import { formatDuration, plural } from '../../text/format';
import { FlameGraph } from './FlameGraph';
import { useKnownJobs } from './links';
import { groupThreads } from './stacks';
import './Diagnosis.css';

const PROFILE_MILLIS = 5000;

/** Takes a stack dump or a CPU profile of one process of a node. */
export function Diagnosis({ node, processes }: { node: string; processes: Schemas['NodeProcess'][] }) {
  const [job, setJob] = useQueryParam('process');
  const [result, setResult] = useState<Schemas['StackDump'] | Schemas['Profile']>();
  const [recording, setRecording] = useState(false);
  const jobs = useKnownJobs();
  const path = { name: node };
  const query = { job: job || undefined };

  function choose(other: string) {
    setJob(other);
    setResult(undefined);
  }

  async function record() {
    setRecording(true);
    try {
      const params = { path, query: { ...query, durationMillis: PROFILE_MILLIS } };
      setResult(await body(api.POST('/api/v1/nodes/{name}/profile', { params })));
    } finally {
      setRecording(false);
    }
  }

  const drivers = new Set([...processes.map((process) => process.job), job].filter((driver) => !!driver));
  return (
    <Card flush>
      <div className="toolbar row">
        <select aria-label="Process" value={job} disabled={recording} onChange={(event) => choose(event.target.value)}>
          <option value="">The node itself</option>
          {[...drivers].map((driver) => (
            <option key={driver} value={driver}>
              Tasks and actors of {jobs.find((known) => known.driver === driver)?.name ?? driver}
            </option>
          ))}
        </select>
        <ActionButton
          label="Dump the threads"
          role="runner"
          action={async () => setResult(await get('/api/v1/nodes/{name}/stack', { path, query }))}
        />
        <ActionButton label="Record a flame graph" role="runner" action={record} />
      </div>
      {recording ? (
        <Empty title={`Recording for ${formatDuration(PROFILE_MILLIS)} …`} />
      ) : !result ? (
        <Empty title="See what a process is doing">
          A thread dump shows where each thread is now. A flame graph shows which methods use the CPU.
        </Empty>
      ) : 'threads' in result ? (
        <Threads threads={result.threads} />
      ) : (
        <FlameGraph profile={result} />
      )}
    </Card>
  );
}

function Threads({ threads }: { threads: Schemas['ThreadStack'][] }) {
  const [search, setSearch] = useState('');
  const groups = groupThreads(threads, search);
  return (
    <div className="padded stack tight">
      <div className="row">
        <SearchField label="Search threads and frames" value={search} onChange={setSearch} />
        <span className="muted">{plural(threads.length, 'thread')}. Threads with equal stacks are shown together.</span>
      </div>
      {groups.map(({ key, names, state, waitsFor, frames }) => (
        <details key={key} className="thread" open={search !== '' && groups.length <= 10}>
          <summary>
            <StateBadge state={state} tone={state === 'RUNNABLE' ? 'busy' : state === 'BLOCKED' ? 'bad' : 'idle'} />
            <strong className="truncate">{names[0] || 'unnamed'}</strong>
            {names.length > 1 && <span className="muted nowrap">and {names.length - 1} more</span>}
            <code className="muted truncate grow wide-only">
              {frames.find((frame) => !/^(java|jdk|sun)\./.test(frame)) ?? frames[0]}
            </code>
          </summary>
          <Code
            text={[
              names.join(', '),
              ...(waitsFor ? [`  waits for ${waitsFor}`] : []),
              ...frames.map((frame) => `  at ${frame}`),
            ].join('\n')}
          />
        </details>
      ))}
    </div>
  );
}
