import { api, type Schemas } from '../../api/client';
import { useGet } from '../../api/useGet';
import { navigate, useQueryParam } from '../../app/router';
import { ActionButton, Card, Code, Empty, Loaded, Page, StateBadge, Table } from '../../components';
import { formatBytes, formatCount, formatDateTime } from '../../text/format';
import { Activity } from './Activity';
import { keysLink, printable, title } from './keys';
import { ALL_NAMES, EVERY_MILLIS, firstOf, KeyText, useName } from './parts';

type Details = Schemas['KeyDetails'];

export function KeyPage() {
  const name = useName();
  const [key] = useQueryParam('key');
  const query = { ...name, key };
  const polled = useGet('/api/v1/key', { query }, { everyMillis: EVERY_MILLIS });
  async function remove() {
    await api.DELETE('/api/v1/key', { params: { query } });
    navigate(keysLink(name));
  }
  const details = polled.data;
  return (
    <Page
      title={printable(key)}
      parents={[ALL_NAMES, { label: title(name), to: keysLink(name) }]}
      badge={details && <StateBadge state={details.state} tone={details.state === 'AWAKE' ? 'good' : 'idle'} />}
      subtitle={details && place(details)}
      actions={
        details && (
          <ActionButton
            label="Delete"
            role="runner"
            danger
            action={remove}
            done="The key is deleted."
            confirm={{
              title: 'Delete this key?',
              body: 'Its snapshot, its saved maps and its timers are deleted for good. Its next call starts with a new state.',
            }}
          />
        )
      }
    >
      <Activity name={name} only={key} />
      <Loaded of={polled}>{(found) => <Sections details={found} />}</Loaded>
    </Page>
  );
}

function place({ state, node }: Details): string {
  if (state === 'UNKNOWN') return 'An embedded program that still runs has this key.';
  if (node === undefined) return 'Its code does not run now.';
  return state === 'AWAKE' ? `It runs on ${node}.` : `Its next call wakes it on ${node}.`;
}

function Sections({ details: { snapshot, maps, mapCount, timers, timerCount } }: { details: Details }) {
  return (
    <>
      <Card
        title="Snapshot"
        hint={`${snapshot.type} · ${formatBytes(snapshot.sizeBytes)}${snapshot.complete ? '' : ' · parts marked … are left out'}`}
      >
        <Code text={snapshot.json} />
      </Card>
      <div className="columns">
        <Card title="Saved maps" hint={firstOf(maps, mapCount)} flush>
          <Table
            label="Saved maps"
            rows={maps}
            columns={[
              { header: 'Name', cell: (map) => <KeyText text={map.name} />, grow: true },
              { header: 'Entries', cell: (map) => formatCount(map.entries), numeric: true },
            ]}
            empty={<Empty title="No saved map has entries" />}
          />
        </Card>
        <Card title="Timers" hint={firstOf(timers, timerCount)} flush>
          <Table
            label="Timers"
            rows={timers}
            columns={[
              { header: 'Name', cell: (timer) => <KeyText text={timer.name} />, grow: true },
              { header: 'Due', cell: (timer) => formatDateTime(timer.due), numeric: true },
            ]}
            empty={<Empty title="No timers" />}
          />
        </Card>
      </div>
    </>
  );
}
