import type { Schemas } from '../../api/client';
import { useGet } from '../../api/useGet';
import { Empty, Section, UsageBar } from '../../components';
import { formatPercent, plural } from '../../text/format';
import './sweeps.css';

/** With fewer trials, an estimate can be off by more than ten points. */
const RELIABLE_TRIALS = 100;

export function ImportanceCard({
  sweep: { id, counts, options },
  everyMillis,
}: {
  sweep: Schemas['Sweep'];
  everyMillis: number;
}) {
  const importance = useGet('/api/v1/sweeps/{id}/importance', { path: { id } }, { everyMillis });
  const unit = options.repeats ? 'configuration' : 'trial';
  return (
    <Section
      title="Importance"
      hint={importance.data && `from ${plural(importance.data.trials, unit)}`}
      of={importance}
    >
      {({ trials, leastTrials, parameters }) =>
        parameters.length === 0 ? (
          <Empty title="No estimate">
            It needs {plural(leastTrials, unit)} that have ended without a failure, and that differ in their parameters
            and values.
          </Empty>
        ) : (
          <>
            <div className="shares">
              {parameters.map(({ parameter, share }) => (
                <div key={parameter}>
                  <span className="truncate" title={parameter}>
                    {parameter}
                  </span>
                  <UsageBar used={share} total={1} format={formatPercent} text="" tone="busy" />
                  <span className="figures">{formatPercent(Math.round(share * 100) / 100)}</span>
                </div>
              ))}
            </div>
            <p className="muted">
              How much of the trials' ranking each parameter explains by itself. The shares need not add up to 100%.
              {trials < RELIABLE_TRIALS && ' With so few trials, the estimates are rough.'}
              {counts.STOPPED &&
                ' A stopped trial that has a value counts with it, so what speeds up early learning ranks high.'}
            </p>
          </>
        )
      }
    </Section>
  );
}
