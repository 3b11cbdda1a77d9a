import { useEffect, useState, type FormEvent } from 'react';
import { api, sessionChanged } from '../../api/client';
import { toApiError } from '../../api/error';
import { useStore } from '../../api/store';
import { refreshAll } from '../../api/usePoll';
import { address } from '../../app/router';
import { useSession } from '../../app/session';
import { Card, Icon, Notice, toast } from '../../components';
import { formatUser } from '../../text/format';
import { beginProviderLogin, providerFailure } from './provider';

/** `mobula ui` opens the page at `/#login=CODE`. Uses that code, and removes it from the address. */
export async function logInWithCodeFromUrl(): Promise<void> {
  const code = new URLSearchParams(location.hash.slice(1)).get('login');
  if (!code) return;
  history.replaceState(null, '', location.pathname + location.search);
  try {
    await api.POST('/api/v1/session', { body: { code } });
    refreshAll();
  } catch (error) {
    toast('bad', toApiError(error).message);
  }
}

async function logOut(): Promise<void> {
  try {
    await api.DELETE('/api/v1/session');
    sessionChanged();
  } catch (error) {
    toast('bad', toApiError(error).message);
  }
}

/** Replaces the whole dashboard while the user may see nothing. */
export function LoginPage() {
  useEffect(() => {
    document.title = 'Log in · Mobula';
  }, []);
  return (
    <main className="login stack">
      <h1 className="brand">
        <img src={address('/icon.svg')} alt="" width={26} height={26} />
        Log in to Mobula
      </h1>
      <Card>
        <LoginForm />
      </Card>
    </main>
  );
}

function ProviderButton({ loginUrl }: { loginUrl: string }) {
  const failure = useStore(providerFailure);
  // The provider sends the browser back to that address, so the login must begin there.
  if (new URL(loginUrl).origin !== location.origin)
    return (
      <a className="button primary" href={`${loginUrl}/`}>
        Go to the single sign-on
      </a>
    );
  return (
    <>
      <button type="button" className="button primary" autoFocus onClick={() => void beginProviderLogin()}>
        Log in with single sign-on
      </button>
      {failure && <Notice tone="bad">{failure}</Notice>}
    </>
  );
}

function LoginForm() {
  const { loginUrl } = useSession();
  const [failure, setFailure] = useState<string>();

  async function submit(event: FormEvent<HTMLFormElement>) {
    event.preventDefault();
    const token = String(new FormData(event.currentTarget).get('token')).trim();
    try {
      await api.POST('/api/v1/session', { body: { token } });
      refreshAll();
    } catch (error) {
      setFailure(toApiError(error).message);
    }
  }

  return (
    <form className="stack" onSubmit={(event) => void submit(event)}>
      {loginUrl && <ProviderButton loginUrl={loginUrl} />}
      <label className="field">
        Token
        <input name="token" type="password" autoComplete="current-password" required autoFocus={!loginUrl} />
      </label>
      {failure && <Notice tone="bad">{failure}</Notice>}
      <button className={loginUrl ? 'button' : 'button primary'}>
        {loginUrl ? 'Log in with the token' : 'Log in'}
      </button>
      <p className="muted">
        Ask an admin for a token. If your command line can reach the cluster, <code className="nowrap">mobula ui</code>{' '}
        logs you in.
      </p>
    </form>
  );
}

/** The user's name and role, with a button to log out. */
export function Account() {
  const { user, role } = useSession();
  return (
    <>
      <div className="grow">
        <div className="truncate" title={user}>
          {user && formatUser(user)}
        </div>
        <div className="muted">{role}</div>
      </div>
      <button
        type="button"
        className="button small quiet"
        aria-label="Log out"
        title="Log out"
        onClick={() => void logOut()}
      >
        <Icon name="logout" />
      </button>
    </>
  );
}
