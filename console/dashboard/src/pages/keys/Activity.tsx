import { api, type Schemas } from '../../api/client';
import { useGet } from '../../api/useGet';
import { ActionButton, Card, Loaded, Notice, StateBadge, Table } from '../../components';
import { formatCount, formatDateTime, formatDuration } from '../../text/format';
import { keyLink, printable, title, type Name } from './keys';
import { firstOf, KeyText } from './parts';

type Load = Schemas['KeyLoad'];
type Failed = Schemas['FailedWork'];

const EVERY_MILLIS = 3_000;
const MAX_ROWS = 10;

/** The calls and the failures of one key, or of all keys of a name. */
export function Activity({ name, only }: { name: Name; only?: string }) {
  const polled = useGet('/api/v1/keys/activity', { query: { ...name, key: only } }, { everyMillis: EVERY_MILLIS });
  return (
    <Loaded of={polled}>
      {({ busiest, failed, totals, silentShards }) => (
        <>
          {silentShards > 0 && (
            <Notice tone="bad">Some keys are missing, because their nodes have not answered.</Notice>
          )}
          {busiest.length > 0 && (
            <Card
              title={only === undefined ? 'Busiest keys' : 'Calls'}
              hint={only === undefined && `${formatCount(totals.awakeKeys)} awake`}
              flush
            >
              <Loads name={name} loads={busiest.slice(0, MAX_ROWS)} />
            </Card>
          )}
          {failed.length > 0 && (
            <Card title="Failed sends and timers" hint={firstOf(failed.slice(0, MAX_ROWS), totals.failedWork)} flush>
              <Failures name={name} failed={failed.slice(0, MAX_ROWS)} />
            </Card>
          )}
        </>
      )}
    </Loaded>
  );
}

function ErrorText({ time, message }: { time: string; message: string }) {
  return (
    <div className="key-error" title={formatDateTime(time)}>
      {message}
    </div>
  );
}

function Loads({ name, loads }: { name: Name; loads: Load[] }) {
  return (
    <Table
      label="Calls"
      rows={loads}
      rowKey={({ key }) => key}
      rowLink={({ key }) => keyLink(name, key)}
      columns={[
        { header: 'Key', cell: ({ key }) => <KeyText text={key} />, grow: true },
        {
          header: 'Runs',
          cell: (load) =>
            load.runningCall && `${printable(load.runningCall)}, for ${formatDuration(load.runningMillis)}`,
        },
        { header: 'Waiting', cell: (load) => formatCount(load.waitingCalls), numeric: true },
        { header: 'Calls/s', cell: (load) => load.callsPerSecond.toFixed(1), numeric: true, wideOnly: true },
        { header: 'Last error', cell: ({ lastError }) => lastError && <ErrorText {...lastError} />, grow: true },
        {
          header: 'Action',
          cell: ({ key, runningCall }) =>
            runningCall && (
              <ActionButton
                label="Interrupt"
                role="runner"
                small
                action={() => api.POST('/api/v1/key/interrupt', { params: { query: { ...name, key } } })}
                done="The call is interrupted."
                confirm={{
                  title: `Interrupt the call of ${printable(key)}?`,
                  body: 'It fails, and its changes are undone. A send or a timer is repeated later.',
                }}
              />
            ),
        },
      ]}
    />
  );
}

function subject({ receiver, timer = '' }: Failed): string {
  return receiver ? `send to ${printable(receiver.key)} of ${title(receiver.name)}` : `timer ${printable(timer)}`;
}

function Failures({ name, failed }: { name: Name; failed: Failed[] }) {
  return (
    <Table
      label="Failed sends and timers"
      rows={failed}
      rowKey={({ id }) => id}
      columns={[
        { header: 'Key', cell: ({ key }) => <KeyText text={key} /> },
        { header: 'Work', cell: subject },
        { header: 'State', cell: ({ state }) => <StateBadge state={state} tone={state === 'KEPT' ? 'bad' : 'idle'} /> },
        { header: 'Attempts', cell: ({ attempts }) => formatCount(attempts), numeric: true, wideOnly: true },
        { header: 'Error', cell: ({ time, error }) => <ErrorText time={time} message={error} />, grow: true },
        { header: 'Actions', cell: (work) => <Repairs name={name} work={work} /> },
      ]}
    />
  );
}

function Repairs({ name, work: { key, id, state } }: { name: Name; work: Failed }) {
  const request = { params: { query: { ...name, key, id } } };
  const obstacle = state === 'RUNNING' ? 'It runs now.' : undefined;
  return (
    <div className="key-repairs">
      <ActionButton
        label="Repeat"
        role="runner"
        small
        disabledBecause={obstacle}
        action={() => api.POST('/api/v1/keys/failed/repeat', request)}
        done="It is repeated now."
      />
      <ActionButton
        label="Discard"
        role="runner"
        small
        danger
        disabledBecause={obstacle}
        action={() => api.POST('/api/v1/keys/failed/discard', request)}
        done="It is discarded."
        confirm={{ title: 'Discard this work?', body: 'It will never run. The changes of its sender stay.' }}
      />
    </div>
  );
}
