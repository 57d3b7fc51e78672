import { Button } from '@mantine/core'
import { Children, type MouseEvent, type ReactElement, type ReactNode } from 'react'
import { useFormat } from './format'
import { Failed, Loading } from './parts'
import { useText } from './text'

type Page = { has_more?: boolean | undefined; next_cursor?: string | undefined }

/** Forward paging. The browser's Back returns to earlier pages. */
type CursorPaging = { cursor: string; go: (cursor: string) => void; labels?: { first: string; next: string } }
/** Paging by number, from 1. total must be exact. */
type NumberPaging = { page: number; size: number; total: number | undefined; go: (page: number) => void }

type Props = {
  query: { data: Page | undefined; error: unknown; isPlaceholderData: boolean; refetch: () => unknown }
  /** The page's items, or undefined while it loads. */
  items: readonly unknown[] | undefined
  paging: CursorPaging | NumberPaging
  empty: ReactNode
  /** A header row makes the list a table, whose sections are the children. */
  head?: ReactElement<{ children: ReactNode }>
  className?: string
  label?: string
  children: ReactNode
}

/** One page of a server-side list, with its loading, empty and error states. */
export function List(props: Props) {
  const { query, paging } = props

  return (
    <>
      <Content {...props} />
      {'cursor' in paging ? <CursorPager {...paging} page={query.data} /> : <NumberPager {...paging} />}
    </>
  )
}

function Content({ query, items, empty, head, className = 'stack', label, children }: Props) {
  if (query.error) return <Failed error={query.error} again={() => void query.refetch()} />
  if (items?.length === 0) return empty

  const isBusy = !items || query.isPlaceholderData
  if (!head) return <div aria-busy={isBusy}>{children}</div>

  return (
    <table className={className} aria-label={label} aria-busy={isBusy}>
      <thead>{head}</thead>
      {items ? (
        children
      ) : (
        <tbody aria-busy>
          <Loading columns={Children.count(head.props.children)} />
        </tbody>
      )}
    </table>
  )
}

function PageButton({ label, turn }: { label: string; turn: () => void }) {
  const click = (e: MouseEvent) => {
    turn()
    e.currentTarget.closest('section')?.scrollIntoView() // the new page is read from its top
  }

  return (
    <Button variant="default" onClick={click}>
      {label}
    </Button>
  )
}

/** The paging of List, for timelines that combine several sources. */
export function CursorPager({ cursor, go, labels, page }: CursorPaging & { page: Page | undefined }) {
  const { t } = useText()
  const next = page?.has_more === false ? undefined : page?.next_cursor
  if (!cursor && !next) return null

  return (
    <footer className="more">
      {cursor && <PageButton label={labels?.first ?? t.first} turn={() => go('')} />}
      {next && <PageButton label={labels?.next ?? t.next} turn={() => go(next)} />}
    </footer>
  )
}

/** The paging of List, for items that are already loaded. */
export function NumberPager({ page, size, total = 0, go }: NumberPaging) {
  const { t } = useText()
  const f = useFormat()

  const lastPage = Math.max(1, Math.ceil(total / size))
  if (page === 1 && lastPage === 1) return null

  const firstRow = (page - 1) * size + 1
  const lastRow = Math.min(page * size, total)

  return (
    <footer className="more between">
      <p>{firstRow <= lastRow && t.going.range(f.count(firstRow), f.count(lastRow), f.count(total))}</p>
      <div className="acts">
        {page > 1 && <PageButton label={t.going.previous} turn={() => go(Math.min(page - 1, lastPage))} />}
        {page < lastPage && <PageButton label={t.next} turn={() => go(page + 1)} />}
      </div>
    </footer>
  )
}

export type Counted = { total: number; total_is_estimate?: boolean | undefined }

/** Returns a list's total, unless the server only estimated it. */
export const exactTotal = (list: Counted | undefined): number | undefined =>
  list?.total_is_estimate ? undefined : list?.total

/** "12 total", or "12 found" for a filtered list. */
export function useTotalLabel() {
  const { t } = useText()

  return (list: Counted, isFiltered = false): string => {
    if (list.total_is_estimate) return t.lists.uncounted

    return isFiltered ? t.matching(list.total) : t.total(list.total)
  }
}
