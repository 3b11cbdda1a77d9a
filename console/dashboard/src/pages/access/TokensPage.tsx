import { useState } from 'react';
import { api, body, type Schemas } from '../../api/client';
import { useSession } from '../../app/session';
import { ActionButton, Ago, Code, Empty, NameInput, Notice, Page, PagedTable } from '../../components';
import { formatDateTime } from '../../text/format';
import { Roles } from './Roles';

const DAY_MILLIS = 86_400_000;

export function TokensPage() {
  const [created, setCreated] = useState<Schemas['NewToken']>();

  async function create(form: FormData) {
    const role = form.get('role') as Schemas['Role'];
    const project = String(form.get('project'));
    const request = {
      name: String(form.get('name')),
      ...(project ? { projects: { [project]: role } } : { role }),
      lifetimeMillis: form.get('days') ? Number(form.get('days')) * DAY_MILLIS : undefined,
    };
    setCreated(await body(api.POST('/api/v1/tokens', { body: request })));
  }

  const hide = (
    <button type="button" className="button small" onClick={() => setCreated(undefined)}>
      Hide
    </button>
  );
  return (
    <Page
      title="Tokens"
      actions={
        <ActionButton
          primary
          label="Create token"
          role="admin"
          action={create}
          confirm={{ title: 'Create a token', body: <TokenFields /> }}
        />
      }
    >
      {created && (
        <Notice tone="good" title={`Copy the token of ${created.name} now. It is not shown again.`} actions={hide}>
          <Code text={created.token} />
        </Notice>
      )}
      <PagedTable
        label="Tokens"
        path="/api/v1/tokens"
        params={{}}
        everyMillis={10_000}
        rowKey={(token) => token.name}
        columns={[
          { header: 'Name', grow: true, cell: (token) => token.name },
          { header: 'Roles', cell: (token) => <Roles {...token} /> },
          {
            header: 'Expires',
            wideOnly: true,
            cell: ({ expiresAt }) => (expiresAt ? formatDateTime(expiresAt) : 'never'),
          },
          { header: 'Created', wideOnly: true, cell: (token) => <Ago time={token.createdAt} /> },
          { header: 'By', wideOnly: true, cell: (token) => token.createdBy },
          { header: '', numeric: true, cell: (token) => <RevokeButton name={token.name} /> },
        ]}
        empty={
          <Empty title="No named tokens">
            Create one for each person and program. The audit log then shows who did what.
          </Empty>
        }
      />
    </Page>
  );
}

function TokenFields() {
  const { project, clusterRole } = useSession();
  return (
    <>
      <label className="field">
        Name
        <NameInput signs="._@-" required maxLength={64} placeholder="A person or a program, such as nightly-ci" />
      </label>
      <label className="field">
        Role
        <select name="role">
          <option value="viewer">viewer: reads</option>
          <option value="runner">runner: also starts and stops work</option>
          <option value="admin">admin: also changes tokens, secrets and deployments</option>
        </select>
      </label>
      <label className="field">
        Valid in
        <select name="project">
          <option value={project}>the project “{project}”</option>
          {clusterRole === 'admin' && <option value="">the whole cluster</option>}
        </select>
      </label>
      <label className="field">
        Days until it expires
        <input name="days" type="number" min={1} max={3650} placeholder="Never" />
      </label>
    </>
  );
}

function RevokeButton({ name }: { name: string }) {
  return (
    <ActionButton
      small
      danger
      label="Revoke"
      role="admin"
      confirm={{ title: `Revoke the token ${name}?`, body: 'Programs and browsers that use it lose their access.' }}
      action={() => api.DELETE('/api/v1/tokens/{name}', { params: { path: { name } } })}
      done={`The token ${name} is revoked.`}
    />
  );
}
