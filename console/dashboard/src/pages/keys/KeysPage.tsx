import { api } from '../../api/client';
import { navigate } from '../../app/router';
import { ActionButton, Empty, Page, PagedTable, StateBadge } from '../../components';
import { formatBytes, formatDuration } from '../../text/format';
import { Activity } from './Activity';
import { keyLink, keysLink, title } from './keys';
import { ALL_NAMES, EVERY_MILLIS, KeyText, useName } from './parts';

export function NamesPage() {
  return (
    <Page title="Actors by key" subtitle="An actor for each user, session or model. It wakes at its first call.">
      <PagedTable
        label="Actors by key"
        path="/api/v1/actors-by-key"
        params={{}}
        everyMillis={EVERY_MILLIS}
        rowKey={keysLink}
        rowLink={keysLink}
        columns={[
          { header: 'Name', cell: ({ name }) => <KeyText text={name} />, grow: true },
          { header: 'Namespace', cell: ({ namespace }) => <KeyText text={namespace} />, wideOnly: true },
          { header: 'State', cell: ({ state }) => <StateBadge state={state} /> },
          {
            header: 'Type',
            cell: ({ type }) => <span title={type}>{type.replace(/.*[.$]/, '')}</span>,
            wideOnly: true,
          },
          { header: 'Size', cell: ({ sizeBytes }) => formatBytes(sizeBytes), numeric: true },
          {
            header: 'Sleeps after',
            cell: (row) => formatDuration(row.sleepAfterMillis),
            numeric: true,
            wideOnly: true,
          },
          { header: 'Nodes', cell: ({ nodes, remark }) => remark ?? nodes.join(', '), grow: true, wideOnly: true },
        ]}
        empty={
          <Empty title="No actors by key">
            A program defines them with <code>{'mobula.by_key("carts").define(Cart)'}</code> in Python, or with{' '}
            <code>{'mobula.byKey(Cart.class, "carts").define(user -> new Cart())'}</code> in Java.
          </Empty>
        }
      />
    </Page>
  );
}

export function KeysPage() {
  const name = useName();
  async function remove() {
    await api.DELETE('/api/v1/actors-by-key', { params: { query: name } });
    navigate(ALL_NAMES.to);
  }
  return (
    <Page
      title={title(name)}
      parents={[ALL_NAMES]}
      actions={
        <ActionButton
          label="Remove"
          role="runner"
          danger
          action={remove}
          done="The definition and all its keys are deleted."
          confirm={{
            title: `Remove ${title(name)}?`,
            body: 'All its keys are deleted for good, also those that the search hides. Their calls fail until a program defines them again.',
          }}
        />
      }
    >
      <Activity name={name} />
      <PagedTable
        label="Keys"
        path="/api/v1/keys"
        params={{ query: name }}
        filters={[{ name: 'prefix', label: 'Key begins with' }]}
        everyMillis={EVERY_MILLIS}
        rowKey={(key) => key}
        rowLink={(key) => keyLink(name, key)}
        columns={[{ header: 'Key', cell: (key) => <KeyText text={key} />, grow: true }]}
        empty={<Empty title="No keys">A key exists from its first call.</Empty>}
      />
    </Page>
  );
}
