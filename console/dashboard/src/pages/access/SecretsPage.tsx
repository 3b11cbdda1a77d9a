import { api } from '../../api/client';
import { ActionButton, Ago, Empty, NameInput, Page, PagedTable, StateBadge } from '../../components';

export function SecretsPage() {
  return (
    <Page title="Secrets" subtitle="Tasks read them by name. No page shows a value." actions={<SetButton />}>
      <PagedTable
        label="Secrets"
        path="/api/v1/secrets"
        params={{}}
        everyMillis={10_000}
        rowKey={(secret) => secret.name}
        columns={[
          { header: 'Name', grow: true, cell: (secret) => secret.name },
          {
            header: 'Changed',
            cell: ({ changed, readable }) =>
              readable ? (
                <Ago time={changed} />
              ) : (
                <span title="It was encrypted under an earlier token. Run mobula secret rekey, or set it again.">
                  <StateBadge state="unreadable" tone="bad" />
                </span>
              ),
          },
          { header: '', numeric: true, cell: (secret) => <RemoveButton name={secret.name} /> },
        ]}
        empty={
          <Empty title="No secrets" command="mobula secret set db-password">
            Keep passwords and keys here, not in the arguments of jobs or the inputs of runs.
          </Empty>
        }
      />
    </Page>
  );
}

function store(form: FormData) {
  const name = String(form.get('name'));
  return api.PUT('/api/v1/secrets/{name}', { params: { path: { name } }, body: { value: String(form.get('value')) } });
}

function SetButton() {
  const fields = (
    <>
      <label className="field">
        Name
        <NameInput signs="._-" required maxLength={128} />
      </label>
      <label className="field">
        Value
        <input name="value" type="password" required minLength={4} autoComplete="new-password" />
      </label>
      <p className="muted">
        It replaces a secret of the same name. For a value of several lines, use <code>mobula secret set --file</code>.
      </p>
    </>
  );
  return (
    <ActionButton
      primary
      label="Set a secret"
      role="admin"
      action={store}
      confirm={{ title: 'Set a secret', body: fields }}
      done="The secret is stored."
    />
  );
}

function RemoveButton({ name }: { name: string }) {
  return (
    <ActionButton
      small
      danger
      label="Remove"
      role="admin"
      confirm={{ title: `Remove the secret ${name}?`, body: 'Programs that have read it keep its value.' }}
      action={() => api.DELETE('/api/v1/secrets/{name}', { params: { path: { name } } })}
      done={`The secret ${name} is removed.`}
    />
  );
}
