import { useQuery } from '@tanstack/react-query'
import { Link, useNavigate, useSearch } from '@tanstack/react-router'
import { page } from '../../api/customers'
import { useFormat } from '../../format'
import { List, useTotalLabel } from '../../list'
import { EmptyState, PageHead } from '../../parts'
import { SavedFilters } from '../../saved-filters'
import { Search } from '../../search'
import { useText } from '../../text'
import { ExportAll } from '../jobs/export-all'
import { ImportLink } from '../jobs/import-link'

export function Customers() {
  const { t } = useText()
  const f = useFormat()
  const { q, cursor } = useSearch({ from: '/in/customers' })
  const navigate = useNavigate({ from: '/customers' })
  const list = useQuery(page(q, cursor))
  const totalLabel = useTotalLabel()
  const data = list.data
  return (
    <>
      <PageHead title={t.customers} lead={<span role="status">{data && !list.isPlaceholderData && totalLabel(data, q !== '')}&nbsp;</span>}>
        <SavedFilters list="customers" />
        {(data?.total ?? 0) > 0 && !data?.alike && <ExportAll of="customer" filters={q ? [{ $search: q }] : []} />}
        <ImportLink of="customers" />
      </PageHead>
      <Search value={q} label={t.desk.searchCustomers} onSearch={(text) => void navigate({ search: { q: text, cursor: '' } })} />
      <List query={list} items={data?.customers} paging={{ cursor, go: (next: string) => void navigate({ search: { q, cursor: next } }) }}
        empty={<EmptyState title={data?.has_more ? t.notYetFound : q ? t.nothingFound : t.desk.noCustomers}>{data?.has_more ? <p>{t.notYetFoundWhy}</p> : !q && <p>{t.desk.noCustomersWhy}</p>}</EmptyState>}
        head={<tr><th>{t.name}</th><th>{t.email}</th><th className="hide-m">{t.desk.lastOrder}</th><th className="num">{t.desk.ordersCount}</th><th className="num">{t.desk.ordersSum}</th></tr>}>
        <tbody>
          {data?.customers.map((c) => (
            <tr key={c.id}>
              <td className="a1"><Link to="/customers/$id" params={{ id: c.id }} className="row">{c.name || t.desk.nameless}</Link><span className="sub">{c.source_id}</span></td>
              <td className="a3">{c.email}</td>
              <td className="nowrap hide-m">{f.day(c.summary?.orders.last_order_date)}</td>
              <td className="num a4" data-l={t.desk.ordersCount}>{f.count(c.summary?.orders.total_count)}</td>
              <td className="num a2">{f.money(c.summary?.orders.total_amount)}</td>
            </tr>
          ))}
        </tbody>
      </List>
    </>
  )
}
