import { useEffect, useRef, useState } from 'react';
import { formatWord } from '../text/format';
import { Icon } from './Icon';
import './Filters.css';

interface FieldProps {
  label: string;
  value: string;
  onChange: (value: string) => void;
}

const TYPING_PAUSE_MILLIS = 250;

/** A search field that reports its text when the user pauses. The key `/` moves the focus to the first one on the page. */
export function SearchField({ label, value, onChange }: FieldProps) {
  const [typed, setTyped] = useState<string>();
  const report = useRef(onChange);
  useEffect(() => {
    report.current = onChange;
  });
  useEffect(() => {
    if (typed === undefined) return;
    const timer = setTimeout(() => {
      report.current(typed);
      setTyped(undefined);
    }, TYPING_PAUSE_MILLIS);
    return () => clearTimeout(timer);
  }, [typed]);
  return (
    <span className="search">
      <Icon name="search" size={14} />
      <input
        type="search"
        aria-label={label}
        placeholder={label}
        maxLength={200}
        spellCheck={false}
        value={typed ?? value}
        onChange={(event) => setTyped(event.target.value)}
      />
    </span>
  );
}

/** A filter for one day, as `2026-03-01`. The empty value means no limit. */
export function DayField({ label, value, onChange }: FieldProps) {
  return (
    <label className={value ? 'day chosen' : 'day'}>
      {label}
      <input type="date" max="9999-12-31" value={value} onChange={(event) => onChange(event.target.value)} />
    </label>
  );
}

/** A constant, which is shown as a word, or a value with its label. */
export type Choice = string | { value: string; label: string };

/** A filter with a few values. The empty value means all. */
export function ChoiceField({ label, value, onChange, choices }: FieldProps & { choices: readonly Choice[] }) {
  const options = choices.map((choice) =>
    typeof choice === 'string' ? { value: choice, label: formatWord(choice) } : choice,
  );
  if (value && !options.some((option) => option.value === value)) options.push({ value, label: value });
  return (
    <select
      className={value ? 'choice chosen' : 'choice'}
      aria-label={label}
      value={value}
      onChange={(event) => onChange(event.target.value)}
    >
      <option value="">{label}: all</option>
      {options.map((option) => (
        <option key={option.value} value={option.value}>
          {option.label}
        </option>
      ))}
    </select>
  );
}
