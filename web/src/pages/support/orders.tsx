import { Button } from '@mantine/core'
import { keepPreviousData, useQueries, useQuery } from '@tanstack/react-query'
import { useNavigate, useSearch } from '@tanstack/react-router'
import * as customers from '../../api/customers'
import * as orders from '../../api/orders'
import { DayInput, useShownDay } from '../../day-input'
import { Select } from '../../dropdowns'
import { Filters } from '../../filters'
import { useFormat } from '../../format'
import { List, useTotalLabel } from '../../list'
import { EmptyState, PageHead } from '../../parts'
import { SavedFilters } from '../../saved-filters'
import { Search } from '../../search'
import { usePermission } from '../../session'
import { useText } from '../../text'
import { CustomerLink } from './parts'
import { useDays } from './period'
import { OrderRows } from './rows'

export function Orders() {
  const { t } = useText()
  const f = useFormat()
  const totalLabel = useTotalLabel()

  const place = useSearch({ from: '/in/orders' })
  const { q = '', from = '', until = '', customer, status, cursor } = place
  const navigate = useNavigate({ from: '/orders' })
  const set = (change: Partial<typeof place>, replace = false) => void navigate({ search: { ...place, cursor: '', ...change }, replace })

  const first = useShownDay(from, (day, replace) => set({ from: day }, replace), true)
  const last = useShownDay(until, (day, replace) => set({ until: day }, replace), true)
  const days = useDays({ from: first.day, until: last.day })
  const isBackwards = last.day !== '' && first.day > last.day
  const hasValidDays = !isBackwards && !first.midway && !last.midway

  const filters = [customer, status, from, until]
  const isFiltered = q !== '' || filters.some(Boolean)

  const list = useQuery({ ...orders.list({ limit: 25, cursor, customer, status: status as 'PAID', ...days }, q), placeholderData: keepPreviousData, enabled: hasValidDays })
  const data = hasValidDays ? list.data : undefined
  const customerName = useNames((data?.orders ?? []).map((o) => o.customer_id))

  return (
    <>
      <PageHead title={t.orders} lead={<span role="status">{data && <>{totalLabel(data, isFiltered)}. {t.asOf(f.time(data.as_of))}</>}&nbsp;</span>}><SavedFilters list="orders" /></PageHead>
      <Filters values={filters} search={<Search value={q} label={t.desk.searchOrders} onSearch={(text) => set({ q: text })} />}>
        <Select label={t.state} value={status} onChange={(next) => set({ status: next ?? '' })} allowDeselect={false}
          data={[{ value: '', label: t.desk.anyResult }, ...Object.entries(t.desk.orderStatus).map(([value, label]) => ({ value, label }))]} />
        <DayInput label={t.desk.from} {...first.field} max="9999-12-31" />
        <DayInput label={t.desk.until} {...last.field} max="9999-12-31" error={isBackwards && t.desk.wrongDays} />
        {customer && <p><CustomerLink customer={customerName(customer)} /></p>}
        {isFiltered && <Button variant="subtle" onClick={() => void navigate({ search: { customer: '', status: '', cursor: '' } })}>{t.desk.clear}</Button>}
      </Filters>
      {hasValidDays && (
        <List query={list} items={data?.orders} paging={{ cursor, go: (next: string) => set({ cursor: next }) }}
          empty={<EmptyState title={data?.has_more ? t.notYetFound : isFiltered ? t.desk.noMatch : t.desk.noOrders}>{!isFiltered && <p>{t.desk.noOrdersWhy}</p>}</EmptyState>}
          head={<tr><th>{t.desk.order}</th><th>{t.when}</th><th>{t.state}</th><th className="num">{t.desk.sum}</th></tr>}>
          <OrderRows orders={data?.orders ?? []} who={(o) => <CustomerLink customer={customerName(o.customer_id)} />} />
        </List>
      )}
    </>
  )
}

/** Resolves customer IDs to names, subject to permissions. */
export function useNames(ids: (string | null | undefined)[]) {
  const may = usePermission()
  const all = [...new Set(ids.filter((id) => id != null))]
  const known = useQueries({
    queries: all.map((customerId) => ({ ...customers.one(customerId), staleTime: 60_000, enabled: may('customers') })),
  })
  return (id: string | null | undefined) => (id ? (known[all.indexOf(id)]?.data ?? { id }) : undefined)
}
