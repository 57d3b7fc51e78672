import { keepPreviousData, useQueries, useQuery } from '@tanstack/react-query'
import { useNavigate, useSearch } from '@tanstack/react-router'
import * as customers from '../../api/customers'
import * as orders from '../../api/orders'
import { Select } from '../../dropdowns'
import { useFormat } from '../../format'
import { List, useTotalLabel } from '../../list'
import { EmptyState, PageHead } from '../../parts'
import { SavedFilters } from '../../saved-filters'
import { usePermission } from '../../session'
import { useText } from '../../text'
import { CustomerLink } from './parts'
import { OrderRows } from './rows'

export function Orders() {
  const { t } = useText()
  const f = useFormat()
  const { customer, status, cursor } = useSearch({ from: '/in/orders' })
  const navigate = useNavigate({ from: '/orders' })
  const list = useQuery({ ...orders.list({ limit: 25, cursor, customer, status: status as 'PAID' }), placeholderData: keepPreviousData })
  const totalLabel = useTotalLabel()
  const data = list.data
  const customerName = useNames((data?.orders ?? []).map((o) => o.customer_id))
  return (
    <>
      <PageHead title={t.orders} lead={data && <>{totalLabel(data, Boolean(customer || status))}. {t.asOf(f.time(data.as_of))}</>}><SavedFilters list="orders" /></PageHead>
      <div className="filters">
        <Select label={t.state} value={status} onChange={(next) => void navigate({ search: { customer, status: next ?? '', cursor: '' } })} allowDeselect={false}
          data={[{ value: '', label: t.desk.anyResult }, ...Object.entries(t.desk.orderStatus).map(([value, label]) => ({ value, label }))]} />
        {customer && <p><CustomerLink customer={customerName(customer)} /></p>}
      </div>
      <List query={list} items={data?.orders} paging={{ cursor, go: (next: string) => void navigate({ search: { customer, status, cursor: next } }) }}
        empty={<EmptyState title={data?.has_more ? t.notYetFound : customer || status ? t.desk.noMatch : t.desk.noOrders}>{!(customer || status) && <p>{t.desk.noOrdersWhy}</p>}</EmptyState>}
        head={<tr><th>{t.desk.order}</th><th>{t.when}</th><th>{t.state}</th><th className="num">{t.desk.toBePaid}</th></tr>}>
        <OrderRows orders={data?.orders ?? []} who={(o) => <CustomerLink customer={customerName(o.customer_id)} />} />
      </List>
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
