import { keepPreviousData, useQuery } from '@tanstack/react-query'
import { useNavigate, useSearch } from '@tanstack/react-router'
import * as offlineRedemptions from '../../api/offline-redemptions'
import { ActionButton } from '../../confirm'
import { Select } from '../../dropdowns'
import { useFormat } from '../../format'
import { List } from '../../list'
import { EmptyState, PageHead } from '../../parts'
import { usePermission } from '../../session'
import { useText } from '../../text'
import { OrderNumber } from './parts'

/** Discounts granted offline that could not be redeemed afterward. */
export function OfflineRedemptions() {
  const { t } = useText()
  const { show, cursor } = useSearch({ from: '/in/sold-beyond-limit' })
  const status = show === 'DONE' ? 'DONE' : 'OPEN'
  const navigate = useNavigate({ from: '/sold-beyond-limit' })
  const list = useQuery({ ...offlineRedemptions.list({ limit: 25, cursor, status }), placeholderData: keepPreviousData })
  const data = list.data
  return (
    <>
      <PageHead title={t.beyondLimit} lead={t.beyond.lead} />
      <div className="filters">
        <Select label={t.state} value={status} onChange={(next) => void navigate({ search: { show: next ?? '', cursor: '' } })} allowDeselect={false}
          data={Object.entries(t.beyond.states).map(([value, label]) => ({ value, label }))} />
      </div>
      <List query={list} items={data?.data} paging={{ cursor, go: (next: string) => void navigate({ search: { show, cursor: next } }) }}
        empty={<EmptyState title={t.beyond.none[status]} />}
        head={<tr><th>{t.desk.order}</th><th>{t.when}</th><th>{t.beyond.why}</th><th className="num">{t.beyond.amount}</th><th><span className="hidden">{t.state}</span></th></tr>}>
        <tbody>{data?.data.map((entry) => <Row key={entry.id} entry={entry} />)}</tbody>
      </List>
    </>
  )
}

function Row({ entry }: { entry: offlineRedemptions.Entry }) {
  const { t } = useText()
  const f = useFormat()
  const may = usePermission()('redemptions', 'change')
  const open = entry.status === 'OPEN'
  return (
    <tr>
      <td className="a1"><OrderNumber of={entry} /><span className="sub mono">{entry.code}</span></td>
      <td className="nowrap a3">{f.time(entry.sold_at ?? entry.created_at)}</td>
      <td className="a4">{t.refusals[entry.key] ?? t.beyond.notTogether}</td>
      <td className="num a2">
        {f.money(entry.amount, entry.currency)}
        {entry.amount < entry.given_amount && <span className="sub">{t.beyond.of(f.money(entry.given_amount, entry.currency))}</span>}
      </td>
      <td className="a5">{may && <div className="acts end"><ActionButton label={open ? t.beyond.done : t.beyond.again} change={offlineRedemptions.mark(entry.id, open ? 'DONE' : 'OPEN')} /></div>}</td>
    </tr>
  )
}
