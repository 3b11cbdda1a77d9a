import { useState, type FormEvent } from 'react';
import { api, body, type Schemas } from '../../api/client';
import { toApiError } from '../../api/error';
import { useSession } from '../../app/session';
import { Card, Code, Empty, Notice, Tag } from '../../components';
import { formatBytes, formatDuration } from '../../text/format';
import { noFormReason } from './rollout';

/** The routes of a deployment, with a form that sends one request. */
export function TryCard({
  details: { deployment, paths, listeners, needsToken },
}: {
  details: Schemas['DeploymentDetails'];
}) {
  const mayRun = useSession().may('runner');
  const [chosen, choose] = useState('');
  const [busy, setBusy] = useState(false);
  const [answer, setAnswer] = useState<Schemas['RouteAnswer']>();
  const [failure, setFailure] = useState<string>();
  const route = paths.includes(chosen) ? chosen : paths[0];

  async function send(event: FormEvent<HTMLFormElement>, path: string) {
    event.preventDefault();
    const form = new FormData(event.currentTarget);
    const request = {
      path,
      body: form.get('body') as string,
      token: (form.get('token') as string | null) ?? undefined,
    };
    setBusy(true);
    setAnswer(undefined);
    setFailure(undefined);
    try {
      setAnswer(
        await body(
          api.POST('/api/v1/deployments/{name}/try', { params: { path: { name: deployment.name } }, body: request }),
        ),
      );
    } catch (error) {
      setFailure(toApiError(error).message);
    } finally {
      setBusy(false);
    }
  }

  const routes = deployment.routes.length > 0 && (
    <p className="muted wrap">
      Routes of version {deployment.targetVersion}: <code>{deployment.routes.join(', ')}</code>
    </p>
  );
  if (route === undefined) {
    const { title, text } = noFormReason(deployment);
    return (
      <Card title="Try a route">
        <Empty title={title}>{text}</Empty>
        {routes}
      </Card>
    );
  }
  return (
    <Card title="Try a route" actions={<Tag>{needsToken ? 'needs a token' : 'needs no token'}</Tag>}>
      <form className="stack tight" onSubmit={(event) => void send(event, route)}>
        <label className="field">
          Route
          <select value={route} onChange={(event) => choose(event.target.value)}>
            {paths.map((path) => (
              <option key={path} value={path}>
                POST {listeners.at(-1)?.replace(/\/$/, '')}
                {path}
              </option>
            ))}
          </select>
        </label>
        <label className="field">
          Body in JSON
          <textarea name="body" rows={4} defaultValue="{}" maxLength={200_000} spellCheck={false} />
        </label>
        {needsToken && (
          <label className="field">
            Token of the deployment
            <input name="token" type="password" maxLength={512} autoComplete="off" />
          </label>
        )}
        <div className="row">
          <button className="button primary" disabled={busy || !mayRun}>
            Send
          </button>
          {!mayRun && <span className="muted">This needs the role runner.</span>}
          {answer && (
            <span role="status">
              <strong className={`toned tone-${answer.status < 400 ? 'good' : 'bad'}`}>{answer.status}</strong>{' '}
              <span className="muted">
                in {formatDuration(answer.durationMillis)}, {formatBytes(answer.sizeBytes)}
                {answer.truncated && ', of which the start is shown'}
              </span>
            </span>
          )}
        </div>
        {failure && <Notice tone="bad">{failure}</Notice>}
        {answer && <Code text={answer.body} maxHeight={240} />}
      </form>
      {routes}
    </Card>
  );
}
