import { useState, type FormEvent } from 'react';
import type { Schemas } from '../../api/client';
import type { Polled } from '../../api/usePoll';
import { Empty, Icon, Section } from '../../components';
import { columnOf, describeColors, describeSample, type AxisData } from './axes';
import { ParallelCoordinates } from './ParallelCoordinates';
import type { Where } from './useWhere';

/** The parallel coordinates, and the selection of trials that the whole page follows. */
export function ParameterCard({
  coordinates,
  where,
}: {
  coordinates: Polled<Schemas['TrialCoordinates']>;
  where: Where;
}) {
  const { trials = [], failed = 0, total = 0 } = coordinates.data ?? {};
  const sample = describeSample(trials.length, total);
  const colors = describeColors(trials.length - failed, failed);
  return (
    <Section title="Parameters" hint={`Drag along an axis to select trials.${colors}${sample}`} of={coordinates}>
      {({ trials, axes }) =>
        trials.length === 0 ? (
          <Empty title="No trial has a value" />
        ) : (
          <>
            <ParallelCoordinates data={axes} failed={failed} where={where} />
            <Selection axes={axes} where={where} />
          </>
        )
      }
    </Section>
  );
}

/** Shows the selection, and lets the user type it. */
function Selection({ axes, where }: { axes: AxisData[]; where: Where }) {
  const [column, setColumn] = useState('value');
  const categories = axes.find((axis) => axis.column === column)?.categories;

  function select(event: FormEvent<HTMLFormElement>) {
    event.preventDefault();
    const form = new FormData(event.currentTarget);
    const field = (name: string) => form.get(name) as string;
    const bound = (name: string) => field(name) && Number(field(name));
    where.set(column, [categories ? `${column}=${field('category')}` : `${column}:${bound('from')}..${bound('to')}`]);
  }

  return (
    <div className="row">
      {where.conditions.map((condition) => {
        const own = columnOf(condition);
        const rest = where.conditions.filter((other) => other !== condition && columnOf(other) === own);
        return (
          <button
            key={condition}
            type="button"
            className="button small"
            aria-pressed
            title="Remove"
            onClick={() => where.set(own, rest)}
          >
            <span className="truncate">
              {condition
                .replace(/^config\./, '')
                .replace(/[:=]/, ': ')
                .replace('..', ' … ')}
            </span>
            <Icon name="close" size={12} />
          </button>
        );
      })}
      <span className="grow" />
      <form className="row range-form" onSubmit={select}>
        <select aria-label="Axis" value={column} onChange={(event) => setColumn(event.target.value)}>
          {axes.map((axis) => (
            <option key={axis.column} value={axis.column}>
              {axis.name}
            </option>
          ))}
        </select>
        {categories ? (
          <select name="category" aria-label="Value">
            {categories.map((category) => (
              <option key={category} value={category}>
                {category}
              </option>
            ))}
          </select>
        ) : (
          <>
            <input name="from" type="number" step="any" aria-label="From" placeholder="from" />
            <input name="to" type="number" step="any" aria-label="To" placeholder="to" />
          </>
        )}
        <button className="button">Select</button>
      </form>
    </div>
  );
}
