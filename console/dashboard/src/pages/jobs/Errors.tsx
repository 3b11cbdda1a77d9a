import { useEffect, useRef } from 'react';
import type { Schemas } from '../../api/client';
import { useQueryParam } from '../../app/router';
import { Card, Code } from '../../components';
import { plural } from '../../text/format';
import { formatStep } from '../runs/run';

type Cause = Schemas['JobProgress']['errors'][number];

interface ErrorsProps {
  errors: Cause[];
  showTasks: (name: string, state: string) => void;
}

/** The tracebacks of this many causes are open at first. */
const OPEN_CAUSES = 3;

/** The errors of a job, grouped by their class and line. The URL's parameter `error` names a line to go to. */
export function Errors({ errors, showTasks }: ErrorsProps) {
  const [chosen] = useQueryParam('error');
  const chosenItem = useRef<HTMLLIElement>(null);
  useEffect(() => chosenItem.current?.scrollIntoView({ block: 'center' }), [chosen]);
  return (
    <Card title="Errors by cause" hint="An attempt that was retried counts too" flush>
      <ul className="causes" aria-label="Errors by cause">
        {errors.map(({ text, type, place, traceback, task, count, isVaried }, index) => {
          const isChosen = chosen !== '' && place === chosen;
          return (
            <li key={place ? `${type} ${place}` : `${task} ${text}`} ref={isChosen ? chosenItem : undefined}>
              <div className="row">
                {place && <strong>{place}</strong>}
                <span className="muted truncate">in {formatStep(task)}</span>
                <button type="button" className="button small" onClick={() => showTasks(task, 'FAILED')}>
                  {plural(count, 'time')}
                </button>
              </div>
              <div className="wrap">
                {text}
                {isVaried && <span className="muted"> (the others have another text or task)</span>}
              </div>
              {traceback && (
                <details open={isChosen || index < OPEN_CAUSES}>
                  <summary>Traceback</summary>
                  <Code text={traceback} maxHeight={240} />
                </details>
              )}
            </li>
          );
        })}
      </ul>
    </Card>
  );
}
