import { useState } from 'react';
import { api, body, type Schemas } from '../../api/client';
import { useSession } from '../../app/session';
import { ActionButton, Card, Code, Notice, Page } from '../../components';
import { formatDateTime, formatUser } from '../../text/format';
import { Roles } from './Roles';

/** The roles of a person, who gets a token for the command line here. */
export function AccountPage() {
  const { user, clusterRole, projects, project } = useSession();
  const [created, setCreated] = useState<Schemas['NewToken']>();
  const create = async () => setCreated(await body(api.POST('/api/v1/personal-tokens')));
  return (
    <Page
      title="Your account"
      subtitle={user && formatUser(user)}
      actions={<ActionButton primary label="Get a token for the command line" role="viewer" action={create} />}
    >
      {created?.expiresAt && (
        <Notice
          tone="good"
          title={`Paste this into your shell. The token works until ${formatDateTime(created.expiresAt)}, and is not shown again.`}
        >
          <Code text={`export MOBULA_PROJECT=${project} MOBULA_TOKEN=${created.token}`} />
        </Notice>
      )}
      <Card title="Your roles">
        <Roles role={clusterRole} projects={projects} />
      </Card>
    </Page>
  );
}
