import { useState, type ReactNode } from 'react';
import { useGet, type Answer, type GetPath, type Params } from '../api/useGet';
import type { Polled } from '../api/usePoll';
import { setQuery, useLocation } from '../app/router';
import { formatCount } from '../text/format';
import { Empty } from './Empty';
import { ChoiceField, DayField, SearchField, type Choice } from './Filters';
import { Icon } from './Icon';
import { Card, Loaded } from './Section';
import { Table, type TableProps } from './Table';

interface ListPage<T> {
  items: T[];
  total?: number;
  nextCursor?: string;
}

type ListPath = { [P in GetPath]: Answer<P> extends ListPage<unknown> ? P : never }[GetPath];
type Item<P extends ListPath> = Answer<P> extends ListPage<infer T> ? T : never;
type QueryName<P extends ListPath> =
  Params<P> extends { query?: infer Query } ? keyof NonNullable<Query> & string : never;

/** A query parameter that the user can set: from `choices`, as a day, or else as text. */
export interface Filter<Name extends string> {
  name: Name;
  label: string;
  choices?: readonly Choice[];
  isDay?: boolean;
}

interface PagedTableProps<P extends ListPath> extends Omit<TableProps<Item<P>>, 'rows'> {
  path: P;
  /** The parameters that the user cannot change. */
  params: Params<P>;
  filters?: (Filter<QueryName<P>> | false | undefined)[];
  /** Put before the names of filters in the URL, where a page has several tables. */
  prefix?: string;
  title?: ReactNode;
  actions?: ReactNode;
  /** Shown between the filters and the rows. */
  above?: (page: Answer<P>) => ReactNode;
  pageSize?: number;
  everyMillis?: number;
}

/** A card with a live table that the server pages and filters. The filters are kept in the URL. */
export function PagedTable<P extends ListPath>(props: PagedTableProps<P>) {
  const {
    path,
    params,
    filters: given = [],
    prefix = '',
    title,
    actions,
    above,
    pageSize = 50,
    everyMillis,
    empty,
    ...table
  } = props;
  const filters = given.filter((filter) => !!filter);
  const url = new URLSearchParams(useLocation().search);
  const chosen = Object.fromEntries(
    filters.map(({ name }) => [name, url.get(prefix + name) || undefined]).filter(([, value]) => value),
  ) as Record<string, string>;

  // The cursors of the pages up to the present one. They are valid only for the list that gave them.
  const list = JSON.stringify([path, params, chosen]);
  const [paging, setPaging] = useState({ list, cursors: [] as string[] });
  const cursors = paging.list === list ? paging.cursors : [];
  const turnTo = (next: string[]) => setPaging({ list, cursors: next });

  const query = { ...(params as { query?: object }).query, ...chosen, limit: pageSize, cursor: cursors.at(-1) };
  const polled = useGet(path, { ...(params as object), query } as Params<P>, {
    everyMillis,
    keepPrevious: true,
  }) as Polled<ListPage<Item<P>>>;
  const clear = () => setQuery(Object.fromEntries(filters.map(({ name }) => [prefix + name, undefined])));
  const isFiltered = Object.keys(chosen).length > 0;
  const nothing =
    cursors.length > 0 ? (
      <Empty title="No more rows" />
    ) : isFiltered ? (
      <Empty title="Nothing matches these filters" />
    ) : (
      empty
    );

  return (
    <Card title={title} actions={title ? actions : undefined} flush>
      {(filters.length > 0 || (!title && actions)) && (
        <div className="toolbar row">
          {filters.map(({ name, label, choices, isDay }) => {
            const field = {
              label,
              value: chosen[name] ?? '',
              onChange: (value: string) => setQuery({ [prefix + name]: value }),
            };
            if (isDay) return <DayField key={name} {...field} />;
            return choices ? (
              <ChoiceField key={name} {...field} choices={choices} />
            ) : (
              <SearchField key={name} {...field} />
            );
          })}
          {isFiltered && (
            <button type="button" className="button quiet" onClick={clear}>
              Clear
            </button>
          )}
          <span className="grow" />
          {!title && actions}
        </div>
      )}
      <Loaded of={polled}>
        {(page) => (
          <>
            {above?.(page as Answer<P>)}
            <Table {...table} rows={page.items} empty={nothing} />
            <Pager
              page={page}
              skipped={cursors.length * pageSize}
              onBack={cursors.length > 0 ? () => turnTo(cursors.slice(0, -1)) : undefined}
              onNext={(cursor) => polled.loading || turnTo([...cursors, cursor])}
            />
          </>
        )}
      </Loaded>
    </Card>
  );
}

interface PagerProps {
  page: ListPage<unknown>;
  skipped: number;
  onBack?: () => void;
  onNext: (cursor: string) => void;
}

export function Pager({ page: { items, total, nextCursor }, skipped, onBack, onNext }: PagerProps) {
  if (!onBack && !nextCursor && (total ?? 0) <= items.length) return null;
  return (
    <div className="table-footer row">
      <span className="grow">
        {items.length > 0 &&
          `${formatCount(skipped + 1)}–${formatCount(skipped + items.length)}${total === undefined ? '' : ` of ${formatCount(total)}`}`}
      </span>
      <button type="button" className="button small" disabled={!onBack} onClick={onBack}>
        <Icon name="left" size={12} /> Previous
      </button>
      <button
        type="button"
        className="button small"
        disabled={!nextCursor}
        onClick={() => nextCursor && onNext(nextCursor)}
      >
        Next <Icon name="right" size={12} />
      </button>
    </div>
  );
}
