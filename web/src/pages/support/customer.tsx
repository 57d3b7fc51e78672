import { Button } from '@mantine/core'
import { useMutation, useQuery } from '@tanstack/react-query'
import { Link, useParams } from '@tanstack/react-router'
import { useState } from 'react'
import type { Voucher } from '../../api/client'
import * as codes from '../../api/codes'
import * as customers from '../../api/customers'
import * as orders from '../../api/orders'
import * as redemptions from '../../api/redemptions'
import * as refusals from '../../api/refusals'
import { useCodeState } from '../../code-state'
import { ActionButton } from '../../confirm'
import { useFormat } from '../../format'
import { useBenefitLabel } from '../../benefit'
import { exactTotal, List, useTotalLabel, type Counted } from '../../list'
import { Failed, Note, PageHead, Section, type State } from '../../parts'
import { saveJSON } from '../../save'
import { usePermission } from '../../session'
import { useText } from '../../text'
import { StoreCredit } from './store-credit'
import { AssignCode } from './assign-code'
import { EligibleOffers, useUsedOn } from './eligible-offers'
import { OrderRows, RedemptionRows, RefusalRows } from './rows'
import { Notes } from './notes'
import { CodeName } from './parts'
import { useEligibility } from './eligibility'
import { CodeState } from './replaced'

const some = 10 // rows per list
const declinesShown = 5 // they come first, and must not push the codes off the screen

export function Customer() {
  const { t } = useText()
  const { id } = useParams({ from: '/in/customers/$id' })
  const [erased, setErased] = useState<string>()

  if (erased !== id) return <StoredCustomer customerId={id} onErased={() => setErased(id)} />

  return (
    <>
      <PageHead crumb={<Link to="/customers" search={{ q: '', cursor: '' }}>{t.customers}</Link>} title={t.desk.nameless} />
      <Note tone="ok">{t.desk.eraseDone}</Note>
    </>
  )
}

function StoredCustomer({ customerId, onErased }: { customerId: string; onErased: () => void }) {
  const { t } = useText()
  const f = useFormat()
  const may = usePermission()
  const customer = useQuery(customers.one(customerId))
  const download = useMutation({ ...customers.exportData(customerId), onSuccess: (data) => saveJSON(`${customerId}.json`, data) })
  const c = customer.data
  if (customer.error) return <Failed error={customer.error} again={() => void customer.refetch()} />
  if (!c) return null
  const o = c.summary?.orders
  const others = o?.other_currencies_count ?? 0
  return (
    <>
      <PageHead crumb={<Link to="/customers" search={{ q: '', cursor: '' }}>{t.customers}</Link>} title={c.name || t.desk.nameless}
        lead={[c.email, c.phone, t.desk.customerSince(f.day(c.created_at))].filter(Boolean).join(' · ')}>
        {may('hand_out', 'change') && <AssignCode customer={c} />}
        {may('codes', 'change') && may('goodwill', 'change') && <StoreCredit card={{ holder: c.id }} />}
        {may('exports') && <Button variant="default" loading={download.isPending} onClick={() => download.mutate()}>{t.desk.exportData}</Button>}
        {may('customers', 'change') && <ActionButton danger label={t.desk.erase} question={t.desk.eraseSure} change={customers.erase(c.id)} then={onErased} />}
      </PageHead>
      {download.error && <Failed error={download.error} />}
      {download.data?.incomplete && <Note tone="warn">{t.desk.exportIncomplete}</Note>}
      <dl className="figs">
        <div><dt>{t.desk.ordersCount}</dt><dd>{f.count(o?.total_count)}{may('redemptions') && <Uncounted customer={c.id} counted={o?.total_count ?? 0} />}</dd></div>
        <div><dt>{t.desk.ordersSum}</dt><dd>{f.money(o?.total_amount)}{others > 0 && <small>{t.otherMoneyOrders(others)}</small>}</dd></div>
        <div><dt>{t.desk.lastOrder}</dt><dd>{f.day(o?.last_order_date) || '–'}</dd></div>
        <div><dt>{t.redemptions}</dt><dd>{f.count(c.summary?.redemptions.total_succeeded)}</dd></div>
      </dl>
      <div className="cols">
        <div>
          {may('redemptions') && <Declines customer={c.id} />}
          {may('codes') && <OwnedCodes key={c.id} customer={c.id} />}
          {may('hand_out', 'change') && <EligibleOffers customer={c} />}
          {may('redemptions') && <Orders customer={c.id} />}
          {may('redemptions') && <Uses customer={c.id} />}
        </div>
        <Profile c={c} />
      </div>
    </>
  )
}

type CustomerData = { source_id?: string; email?: string; phone?: string; address?: { line_1?: string; line_2?: string; postal_code?: string; city?: string; country?: string }; metadata?: Record<string, unknown> }

function Profile({ c }: { c: CustomerData }) {
  const { t } = useText()
  const consents = useQuery(customers.consents)
  const consentLabel = (id: string) => ({ true: t.desk.yes, false: t.desk.no })[String(c.metadata?.[id])] ?? t.desk.unsaid
  const a = c.address
  const facts = [[t.desk.number, c.source_id], [t.email, c.email], [t.desk.phone, c.phone], [t.desk.address, [a?.line_1, a?.line_2, [a?.postal_code, a?.city].filter(Boolean).join(' '), a?.country].filter(Boolean).join(', ')]]
  return (
    <div>
      <Section title={t.desk.profile}>
        <dl className="sums wrap">{facts.map(([name, value]) => <div key={name}><dt>{name}</dt><dd>{value || '–'}</dd></div>)}</dl>
      </Section>
      {(consents.data?.consents.data.length ?? 0) > 0 && (
        <Section title={t.desk.consents}>
          <dl className="sums">{consents.data?.consents.data.map((consent) => <div key={consent.id}><dt>{consent.name}</dt><dd>{consentLabel(consent.id)}</dd></div>)}</dl>
        </Section>
      )}
      {consents.data && <Notes of={c.metadata} without={consents.data.consents.data.map((consent) => consent.id)} />}
    </div>
  )
}

function OwnedCodes({ customer }: { customer: string }) {
  const { t } = useText()
  const totalLabel = useTotalLabel()
  const [cursor, setCursor] = useState('')
  const list = useQuery(codes.list({ limit: 50, customer, cursor }))
  const state = useCodeState(list.data?.vouchers ?? [])
  const f = useFormat()
  const usedOn = useUsedOn(customer, list.data?.vouchers ?? [])
  return (
    <Section title={t.desk.codesAndCards} aside={list.data && totalLabel(list.data)}>
      <List query={list} items={list.data?.vouchers} empty={<p className="dim pad">{t.desk.noCodesHeld}</p>} paging={{ cursor, go: setCursor }}>
        <table className="stack"><tbody>
          {list.data?.vouchers.map((v) => (
            <tr key={v.id}>
              <td className="a1"><Link to="/codes/$id" params={{ id: v.id }} className="row"><CodeName id={v.id} code={v.code} /></Link><span className="sub">{[v.campaign, usedOn(v) && t.rq.usedOn(f.day(usedOn(v)))].filter(Boolean).join(' · ')}</span></td>
              <CodeValue v={v} state={state(v)} />
            </tr>
          ))}
        </tbody></table>
      </List>
    </Section>
  )
}

/** A code's benefit, conditions and availability. */
function CodeValue({ v, state }: { v: Voucher; state: State }) {
  const gives = useBenefitLabel()
  const { prospect, error } = useEligibility(v, state === 'running' || state === 'scheduled')
  const reasons = [...(prospect?.refusals ?? []), ...(prospect?.conditions ?? [])]
  return (
    <>
      <td className="a3">{gives(v)}{reasons.length > 0 && <span className="sub">{reasons.join(' · ')}</span>}{error && <Failed error={error} />}</td>
      <td className="a2 num"><CodeState v={v} state={state} prospect={prospect} /></td>
    </>
  )
}

const countSuffix = (list: Counted) => (list.total_is_estimate ? '' : ` (${list.total})`)

const useOrders = (customer: string) => useQuery(orders.list({ limit: some, customer }))

/** Explains listed orders that are not counted. */
function Uncounted({ customer, counted }: { customer: string; counted: number }) {
  const { t } = useText()
  const f = useFormat()
  const total = exactTotal(useOrders(customer).data) ?? 0
  return total > counted && <small>{t.desk.uncounted(f.count(total))}</small>
}

function Orders({ customer }: { customer: string }) {
  const { t } = useText()
  const list = useOrders(customer)
  const all = list.data?.has_more && <Link to="/orders" search={{ customer, status: '', cursor: '' }}>{t.desk.showAll}{countSuffix(list.data)}</Link>
  return (
    <Section title={t.orders} aside={all}>
      {list.error && <Failed error={list.error} again={() => void list.refetch()} />}
      {list.data?.orders.length === 0 && <p className="dim pad">{t.desk.noOrdersOf}</p>}
      <table className="stack"><OrderRows orders={list.data?.orders ?? []} /></table>
    </Section>
  )
}

function Uses({ customer }: { customer: string }) {
  const { t } = useText()
  const list = useQuery(redemptions.list({ limit: some, customer }))
  const all = list.data?.has_more && <Link to="/redemptions" search={{ result: '', campaign: '', customer, from: '', until: '', request: '', cursor: '' }}>{t.desk.showAll}{countSuffix(list.data)}</Link>
  return (
    <Section title={t.redemptions} aside={all}>
      {list.error && <Failed error={list.error} again={() => void list.refetch()} />}
      {list.data?.redemptions.length === 0 && <p className="dim pad">{t.noRedemptions}</p>}
      <table className="stack"><RedemptionRows redemptions={list.data?.redemptions ?? []} /></table>
    </Section>
  )
}

function Declines({ customer }: { customer: string }) {
  const { t } = useText()
  const f = useFormat()
  const list = useQuery(refusals.list({ limit: declinesShown, customer }))
  const filters = { result: 'refused', campaign: '', customer, from: '', until: '', request: '', cursor: '' }
  const all = list.data?.has_more && <Link to="/redemptions" search={filters}>{t.desk.showAll}{countSuffix(list.data)}</Link>
  return (
    <Section title={t.desk.refusedLately} aside={all || (list.data && t.desk.refusedSince(f.time(list.data.since)))}>
      {list.error && <Failed error={list.error} again={() => void list.refetch()} />}
      {list.data?.data.length === 0 && <p className="dim pad">{t.desk.noRefusals}</p>}
      <table className="stack"><RefusalRows refusals={list.data?.data ?? []} /></table>
    </Section>
  )
}
