import { useMemo, useState, type KeyboardEvent, type MouseEvent, type ReactNode } from 'react';
import { Link, navigate } from '../app/router';
import { ABSENT } from '../text/format';
import { Icon } from './Icon';
import { sortRows, visibleRows, type SortValue } from './rows';
import './Table.css';

export interface Column<T> {
  header: string;
  cell: (row: T) => ReactNode;
  /** Further lines of the cell, outside the link of the row. */
  details?: (row: T) => ReactNode;
  /** Lets the user sort by this column, in the browser. */
  sortBy?: (row: T) => SortValue;
  /** Lets the user sort by this column on the server: its name for `serverSort`. */
  sortKey?: string;
  /** Aligns right, for numbers and buttons. */
  numeric?: boolean;
  /** Takes the free width and cuts longer text. Use it for names and messages. */
  grow?: boolean;
  /** Breaks longer text into lines. Not for tables with `maxHeight`. */
  wrap?: boolean;
  /** Hides the column on a phone. */
  wideOnly?: boolean;
  width?: number;
}

export interface Selection<T> {
  idOf: (row: T) => string;
  ids: readonly string[];
  onChange: (ids: string[]) => void;
}

export interface TableProps<T> {
  /** The name of the table for screen readers. */
  label: string;
  columns: (Column<T> | false | undefined)[];
  rows: readonly T[];
  /** Keeps the focus and open dialogs with their row when rows move. By default, the position. */
  rowKey?: (row: T) => string | number;
  /** Makes each row, and the text of its first cell, a link. */
  rowLink?: (row: T) => string | undefined;
  onRowClick?: (row: T) => void;
  isSelected?: (row: T) => boolean;
  /** Gives each row a checkbox. Space toggles that of the focused row. */
  selection?: Selection<T>;
  /** Shown in place of a table without rows, usually an `Empty`. */
  empty?: ReactNode;
  /** Scrolls above this height and renders only the visible rows, so that 50,000 rows are no problem. Cells must have one line. */
  maxHeight?: number;
  /** The order that the server has applied: a `sortKey`, after `-` if it descends, or else empty. */
  serverSort?: { value: string; onChange: (value: string) => void };
}

const ROW_HEIGHT = 36;

/** The header of a column that the browser sorts must be unique within its table. */
const sortName = <T,>(column: Column<T>) => column.sortKey ?? (column.sortBy && column.header);

interface Sorting {
  name: string;
  direction: 'ascending' | 'descending';
}

export function Table<T>({
  label,
  columns: given,
  rows,
  rowKey,
  rowLink,
  onRowClick,
  isSelected,
  selection,
  empty,
  maxHeight,
  serverSort,
}: TableProps<T>) {
  const columns = given.filter((column) => !!column);
  const [ownSorting, setOwnSorting] = useState<Sorting>();
  const sorting = serverSort ? parseSorting(serverSort.value) : ownSorting;
  const setSorting = serverSort ? (next?: Sorting) => serverSort.onChange(formatSorting(next)) : setOwnSorting;
  const [scrollTop, setScrollTop] = useState(0);
  const sortBy = columns.find((column) => column.header === ownSorting?.name)?.sortBy;
  const sorted = useMemo(
    () => (sortBy && ownSorting ? sortRows(rows, sortBy, ownSorting.direction) : rows),
    [rows, sortBy, ownSorting],
  );
  if (rows.length === 0 && empty) return empty;

  const count = sorted.length;
  const { first, end } = maxHeight
    ? visibleRows({ count, rowHeight: ROW_HEIGHT, height: maxHeight }, scrollTop)
    : { first: 0, end: count };
  return (
    <div
      className="table-scroll"
      style={{ maxHeight }}
      onScroll={maxHeight ? (event) => setScrollTop(event.currentTarget.scrollTop) : undefined}
    >
      <table className={maxHeight ? 'table' : 'table roomy'} aria-label={label} aria-rowcount={count + 1}>
        <thead>
          <tr>
            {selection && (
              <th className="checking">
                <Checkbox label="Select all rows of this page" rows={rows} selection={selection} />
              </th>
            )}
            {columns.map((column, index) => (
              <Header key={index} column={column} sorting={sorting} onSort={setSorting} />
            ))}
          </tr>
        </thead>
        <tbody>
          {first > 0 && <tr aria-hidden="true" style={{ height: first * ROW_HEIGHT }} />}
          {sorted.slice(first, end).map((row, offset) => (
            <Row
              key={rowKey?.(row) ?? first + offset}
              row={row}
              columns={columns}
              link={rowLink?.(row)}
              onClick={onRowClick}
              selected={isSelected?.(row) ?? selection?.ids.includes(selection.idOf(row))}
              selection={selection}
            />
          ))}
          {end < count && <tr aria-hidden="true" style={{ height: (count - end) * ROW_HEIGHT }} />}
        </tbody>
      </table>
    </div>
  );
}

function parseSorting(text: string): Sorting {
  return { name: text.replace(/^-/, ''), direction: text.startsWith('-') ? 'descending' : 'ascending' };
}

function formatSorting(sorting?: Sorting): string {
  return sorting ? (sorting.direction === 'descending' ? '-' : '') + sorting.name : '';
}

function classesOf<T>(column: Column<T>): string {
  return [
    column.numeric && 'numeric',
    column.grow && 'growing',
    column.wrap && 'wrapping',
    column.wideOnly && 'wide-only',
  ]
    .filter(Boolean)
    .join(' ');
}

function Header<T>({
  column,
  sorting,
  onSort,
}: {
  column: Column<T>;
  sorting?: Sorting;
  onSort: (sorting?: Sorting) => void;
}) {
  const { header } = column;
  const name = sortName(column);
  const direction = name && sorting?.name === name ? sorting.direction : undefined;
  const next = () =>
    onSort(
      !name || direction === 'descending' ? undefined : { name, direction: direction ? 'descending' : 'ascending' },
    );
  return (
    <th
      scope="col"
      className={classesOf(column)}
      style={{ width: column.width, minWidth: column.width }}
      aria-sort={direction}
    >
      {name ? (
        <button type="button" onClick={next}>
          {header}
          {direction && <Icon name={direction === 'ascending' ? 'up' : 'down'} size={12} />}
        </button>
      ) : (
        header
      )}
    </th>
  );
}

function Checkbox<T>({
  label,
  rows,
  selection: { idOf, ids, onChange },
}: {
  label: string;
  rows: readonly T[];
  selection: Selection<T>;
}) {
  const own = rows.map(idOf);
  const checked = own.every((id) => ids.includes(id));
  const toggle = () => onChange([...ids.filter((id) => !own.includes(id)), ...(checked ? [] : own)]);
  return (
    <label>
      <input type="checkbox" aria-label={label} checked={checked} onChange={toggle} />
    </label>
  );
}

interface RowProps<T> {
  row: T;
  columns: Column<T>[];
  link?: string;
  onClick?: (row: T) => void;
  selected?: boolean;
  selection?: Selection<T>;
}

function Row<T>({ row, columns, link, onClick, selected, selection }: RowProps<T>) {
  const open = link === undefined ? onClick && (() => onClick(row)) : () => navigate(link);

  function click(event: MouseEvent) {
    const onControl = (event.target as Element).closest('a, button, input, select, label, summary');
    if (!onControl && !getSelection()?.toString()) open?.();
  }

  function press(event: KeyboardEvent) {
    const toggle = selection && (() => event.currentTarget.querySelector('input')?.click());
    const action = { Enter: open, ' ': toggle }[event.key];
    if (!action || event.target !== event.currentTarget) return;
    event.preventDefault();
    action();
  }

  return (
    <tr
      className={selected ? 'selected' : undefined}
      data-opens={open && ''}
      tabIndex={open && (link === undefined ? 0 : -1)}
      onClick={click}
      onKeyDown={press}
    >
      {selection && (
        <td className="checking">
          <Checkbox label={`Select ${selection.idOf(row)}`} rows={[row]} selection={selection} />
        </td>
      )}
      {columns.map((column, index) => {
        const content = column.cell(row) ?? <span className="muted">{ABSENT}</span>;
        const tooltip = column.grow && !column.wrap && typeof content === 'string' ? content : undefined;
        return (
          <td key={index} className={classesOf(column)} title={tooltip}>
            {index === 0 && link !== undefined ? (
              <Link className="row-link" to={link}>
                {content}
              </Link>
            ) : (
              content
            )}
            {column.details?.(row)}
          </td>
        );
      })}
    </tr>
  );
}
