import { useEffect, useRef, useState, type FormEvent, type ReactNode } from 'react';
import { toApiError } from '../api/error';
import { refreshAll } from '../api/usePoll';
import { useSession, type Role, type Scope } from '../app/session';
import { Dialog } from './Dialog';
import { Notice } from './Notice';
import { toast } from './toast';

interface ActionButtonProps {
  label: string;
  /** The least role that may do this: the `x-role` of the operation. */
  role: Role;
  scope?: Scope;
  /** Sends the request. `form` has the values of the named inputs in `confirm.body`. */
  action: (form: FormData) => Promise<unknown>;
  /** Asks first. The body says what will happen, and may contain inputs. */
  confirm?: { title: string; body: ReactNode };
  /** The message after success. */
  done?: string;
  /** Disables the button, and says why. */
  disabledBecause?: string;
  danger?: boolean;
  primary?: boolean;
  small?: boolean;
}

/** A button that changes something. It is disabled for users without the role, and refreshes the page's data afterwards. */
export function ActionButton({
  label,
  role,
  scope,
  action,
  confirm,
  done,
  disabledBecause,
  danger,
  primary,
  small,
}: ActionButtonProps) {
  const session = useSession();
  const [asking, setAsking] = useState(false);
  const [busy, setBusy] = useState(false);
  const [failure, setFailure] = useState<string>();
  const question = useRef<HTMLFormElement>(null);
  // The notice may cover the field that the user is in.
  useEffect(() => void question.current?.querySelector(':focus')?.scrollIntoView({ block: 'nearest' }), [failure]);
  const wasUsed = useRef(false);
  // An action often removes its own button. The keyboard then goes on in the page, and not before the navigation.
  useEffect(
    () => () =>
      queueMicrotask(() => {
        if (wasUsed.current && document.activeElement === document.body)
          document.querySelector('main')?.focus({ preventScroll: true });
      }),
    [],
  );
  const lack =
    scope === 'cluster'
      ? `This needs the role ${role} in the whole cluster.`
      : `This needs the role ${role}. Your role is ${session.role}.`;
  const obstacle = session.may(role, scope) ? disabledBecause : lack;

  async function run(form: FormData) {
    if (busy) return;
    wasUsed.current = true;
    setBusy(true);
    try {
      await action(form);
      setAsking(false);
      if (done) toast('good', done);
    } catch (error) {
      // The question may have closed while the request was under way.
      if (question.current) setFailure(toApiError(error).message);
      else toast('bad', toApiError(error).message);
    } finally {
      setBusy(false);
      refreshAll();
    }
  }

  function click() {
    if (busy) return;
    setFailure(undefined);
    if (confirm) setAsking(true);
    else void run(new FormData());
  }

  function submit(event: FormEvent<HTMLFormElement>) {
    event.preventDefault();
    event.stopPropagation();
    void run(new FormData(event.currentTarget));
  }

  const classes = ['button', danger && 'danger', primary && 'primary', small && 'small'].filter(Boolean).join(' ');
  return (
    <>
      <button
        type="button"
        className={classes}
        disabled={obstacle !== undefined}
        aria-disabled={busy || undefined}
        title={obstacle}
        onClick={click}
      >
        {label}
      </button>
      {asking && confirm && (
        <Dialog title={confirm.title} onClose={() => setAsking(false)}>
          <form ref={question} className="stack" onSubmit={submit}>
            {typeof confirm.body === 'string' ? <p>{confirm.body}</p> : confirm.body}
            <div className="stack dialog-footer">
              {failure && <Notice tone="bad">{failure}</Notice>}
              <div className="row dialog-buttons">
                <button type="button" className="button" onClick={() => setAsking(false)}>
                  Back
                </button>
                <button className={danger ? 'button primary danger' : 'button primary'} aria-disabled={busy}>
                  {label}
                </button>
              </div>
            </div>
          </form>
        </Dialog>
      )}
    </>
  );
}
