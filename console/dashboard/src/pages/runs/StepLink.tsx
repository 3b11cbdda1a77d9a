import { setQuery } from '../../app/router';
import { formatStep } from './run';

export function openStep(step: string): void {
  setQuery({ step, find: undefined });
}

/** Shows the table of the steps with this name. */
export function openSteps(name: string, state?: string): void {
  setQuery({ tab: 'steps', name, state, text: undefined });
  document.querySelector('[role=tablist]')?.scrollIntoView({ block: 'nearest' });
}

export function StepLink({ path, name = path }: { path: string; name?: string }) {
  return (
    <button type="button" className="link step-link" onClick={() => openStep(path)}>
      {formatStep(name)}
    </button>
  );
}
