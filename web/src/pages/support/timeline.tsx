import { IconArrowBackUp, IconCheck, IconMail, IconMinus, IconPencil, IconPlus, IconX, type Icon } from '@tabler/icons-react'
import { useQuery } from '@tanstack/react-query'
import { Link } from '@tanstack/react-router'
import type { ReactNode } from 'react'
import type { Voucher } from '../../api/client'
import * as codes from '../../api/codes'
import * as redemptions from '../../api/redemptions'
import * as refusals from '../../api/refusals'
import type { components } from '../../api/schema'
import { debtNote } from '../../debt'
import { useFormat } from '../../format'
import { CursorPager } from '../../list'
import { useListPage } from '../../list-page'
import { Failed, Section } from '../../parts'
import { usePermission } from '../../session'
import { useText } from '../../text'
import { useLocationName } from '../branches/limit-scope'
import { useRelativeTime } from '../live/relative-time'
import { useDeclineReason } from '../offers/decline-reason'
import { cityOf } from '../offers/summary'
import './money.css'
import { useActorLabel, useReason } from './names'
import { nameOf } from '../../order-lines'
import { useNames } from './orders'
import { CustomerLink } from './parts'
import { RollBack } from './redemption'
import { RefundDue, useRefundDue } from './refund-due'
import { useCause, useOrderLink } from './statement'

type Schemas = components['schemas']
type Step = { key: string; at: string; Sign: Icon; title: string; goods?: ReactNode; why?: ReactNode; amount?: string; more: ReactNode[]; action?: ReactNode; bad?: boolean }

const signs: Record<string, Icon> = {
  'redemption.succeeded': IconCheck, 'redemption.rollback.succeeded': IconArrowBackUp, 'redemption.returned': IconArrowBackUp,
  'voucher.created': IconPlus, 'campaign.vouchers.generation.completed': IconPlus, 'voucher.published': IconMail, 'publication.succeeded': IconMail,
}

/** A code's events and declines, newest first. */
export function Timeline({ code }: { code: Voucher }) {
  const { t } = useText()
  const f = useFormat()
  const may = usePermission()
  const [cursor, setCursor] = useListPage('life')
  const life = useQuery(codes.timeline(code.id, cursor))
  const uses = useQuery(codes.uses(code.id))
  const refused = useQuery({ ...refusals.list({ code: code.id, limit: 50 }), enabled: may('redemptions') })
  const events = life.data?.data ?? []
  const customerName = useNames([...events.map((e) => e.data.customer_id), ...(refused.data?.data ?? []).map((r) => r.customer_id)])
  const customer = (id: string | undefined) => id && <CustomerLink customer={customerName(id)} />
  const order = useOrderLink()
  const [refund, showRefund] = useRefundDue(code.id)
  const event = useEventStep(code, uses.data?.redemption_entries ?? [], customer, showRefund)
  const declineReason = useDeclineReason()
  const placeOf = useLocationName()
  const oldest = life.data?.next_cursor ? events.at(-1)?.created_at : undefined
  const isOthers = (r: Schemas['Refusal']) => r.key === 'customer_rules_violated' && code.holder_id && !code.is_referral_code && r.customer_id && r.customer_id !== code.holder_id
  const refusal = ([r, times]: [Schemas['Refusal'], number], i: number): Step => ({
    key: `${r.created_at} ${i}`, at: r.created_at, bad: true, Sign: IconX, title: t.closing.refused(times),
    why: [(isOthers(r) ? t.tried.anothers : [declineReason(r), placeOf(r)].filter(Boolean).join(' · ')).replace(/\.?$/, '.'), t.closing.nothingTaken].filter(Boolean).join(' '),
    more: [
      r.customer_id ? customer(r.customer_id) : t.closing.nobodyNamed, r.has_order ? order({ source_id: r.order_source_id }) : r.order_source_id && t.closing.order(r.order_source_id),
      r.request_id && <Link to="/redemptions" search={{ result: 'refused', campaign: '', customer: '', from: '', until: '', request: r.request_id, cursor: '' }}>{t.desk.requestId}</Link>,
    ],
  })
  const shown = (cursor ? [] : (refused.data?.data ?? [])).filter((r) => !oldest || r.created_at >= oldest)
  const steps = [...events.map(event), ...together(shown, events).map(refusal)].sort((a, b) => b.at.localeCompare(a.at))
  return (
    <Section title={t.life} aside={t.closing.newestFirst(cityOf(f.zone))}>
      {[life, uses, refused].map((q, i) => q.error && <Failed key={i} error={q.error} again={() => void q.refetch()} />)}
      <RefundDue refund={refund} />
      <ol className="steps-of-life">{steps.map((s) => <TimelineEntry key={s.key} step={s} />)}</ol>
      <CursorPager cursor={cursor} page={life.data} go={setCursor} />
      {refused.data && refused.data.since > code.created_at && <p className="sub">{t.desk.refusalsSince(f.time(refused.data.since))}</p>}
    </Section>
  )
}

/** Describes an event. uses supply the orders and rollback status. */
function useEventStep(code: Voucher, uses: Schemas['RedemptionList']['redemptions'], customer: (id: string | undefined) => ReactNode, onRefund: (refund: redemptions.CashRefund) => void) {
  const { t } = useText()
  const f = useFormat()
  const may = usePermission()
  const did = useActorLabel()
  const order = useOrderLink()
  const cause = useCause()
  const reason = useReason()
  const placeOf = useLocationName()
  const isCard = Boolean(code.gift ?? code.loyalty_card)
  const size = (n: number, currency: string | undefined) => (code.loyalty_card ? t.desk.points(Math.abs(n)) : f.money(Math.abs(n), currency ?? code.gift?.currency ?? code.discount?.currency))
  const ledger = useQuery({ ...codes.statement(code.id, ''), enabled: code.gift !== undefined && may('balances') }).data?.data ?? []
  /** An order change refunds the card and charges it again. */
  const moved = (at: string) => {
    const sum = ledger.reduce((n, entry) => n + (entry.created_at === at ? entry.details.balance.amount : 0), 0)
    return sum === 0 ? '' : `${sum < 0 ? '−' : '+'}${size(sum, undefined)}`
  }
  return ({ id, type, created_at, by, data, why }: Schemas['Event']): Step => {
    const amount = type === 'voucher.created' ? data.balance || undefined : data.amount
    const use = uses.find((u) => u.id === (data.rollback_id ?? data.redemption_id))
    const manual = type === 'voucher.gift.transaction.created' && ((amount ?? 0) < 0 ? 'removed' : 'added')
    const changed = type === 'order.updated'
    const returned = isCard && (type === 'redemption.rollback.succeeded' || type === 'redemption.returned') // matches the statement's wording
    const label = returned ? t.desk.entries.CREDITS_REFUND : cause(why?.cause, amount ?? 0)
    const isHolders = type.startsWith('redemption.') && code.holder_id && data.customer_id === code.holder_id // the page header names the owner
    const given = signs[type] === IconMail && data.customer_id
    const stands = use?.object === 'redemption' && use.status === 'SUCCEEDED'
    return {
      key: id, at: created_at, Sign: manual ? { added: IconPlus, removed: IconMinus }[manual] : (signs[type] ?? IconPencil),
      title: label ?? (manual ? t.closing[manual] : (t.desk.events[type] ?? t.events[type] ?? t.w.types[type] ?? t.closing.somethingElse)),
      goods: why?.return_id && <ReturnedItems id={why.return_id} lines={use?.order?.items} />,
      amount: changed ? moved(created_at) : amount === undefined ? '' : `${!isCard ? '' : amount < 0 || type === 'redemption.succeeded' ? '−' : '+'}${size(amount, data.currency)}`,
      why: data.debt_change ? debtNote(data.debt_change, t.returns.debt, (n) => size(n, data.currency)) : given ? <>{t.closing.givenTo} {customer(data.customer_id)}</> : changed ? (isCard ? t.story.paysNow : t.story.takesNow)(size(amount ?? 0, data.currency)) : why?.order_id ? undefined : reason(why?.reason), // a sale's reason is generated
      more: [
        use?.branch_id && placeOf(use), did(by), !isHolders && !given && customer(data.customer_id), order(use?.order ?? (why?.order_id ? { id: why.order_id, source_id: why.order_source_id } : { source_id: data.order_id })),
        why?.other_voucher_id && <Link to="/codes/$id" params={{ id: why.other_voucher_id }}>{(amount ?? 0) < 0 ? t.lost.newCard : t.lost.oldCard}</Link>,
        data.redemption_id && may('redemptions') && <Link to="/redemptions/$id" params={{ id: data.rollback_id ?? data.redemption_id }}>{t.desk.details}</Link>,
        data.async_action_id && may('offers') && <Link to="/jobs/$id" params={{ id: data.async_action_id }}>{t.story.job}</Link>,
      ],
      action: stands && may('roll_back', 'change') && <RollBack id={use.id} small onRefund={onRefund} />,
    }
  }
}

/** A return's items, named from the order's lines. */
function ReturnedItems({ id, lines }: { id: string; lines: Schemas['OrderItemCalculated'][] | undefined }) {
  const { t } = useText()
  const f = useFormat()
  const back = useQuery(redemptions.one(id))
  if (back.error) return <Failed error={back.error} again={() => void back.refetch()} />
  const items = back.data?.object === 'return' ? back.data.items.filter((it) => it.quantity > 0) : []
  const labels = items.map((it) => `${f.count(it.quantity)} × ${nameOf(lines?.[it.line] ?? it, t.desk.shipping) ?? t.desk.item}`)
  return labels.length > 0 && <p>{t.desk.goodsBack(labels.join(', '))}</p>
}

/** Merges consecutive declines with the same customer, order and reason into the newest, with a count. */
function together(newestFirst: Schemas['Refusal'][], events: Schemas['Event'][]) {
  const runs: [Schemas['Refusal'], number][] = []
  for (const r of newestFirst) {
    const run = runs.at(-1)
    const same = run && run[0].key === r.key && run[0].cause === r.cause && run[0].customer_id === r.customer_id && run[0].order_source_id === r.order_source_id
    if (same && !events.some((e) => e.created_at > r.created_at && e.created_at <= run[0].created_at)) run[1]++
    else runs.push([r, 1])
  }
  return runs
}

function TimelineEntry({ step: s }: { step: Step }) {
  const near = useRelativeTime()
  const f = useFormat()
  return (
    <li>
      <time dateTime={s.at}><span>{near.past(Date.parse(s.at), true)}</span> <span>{f.clock(Date.parse(s.at))}</span></time>
      <span className={s.bad ? 'sign bad' : 'sign'}><s.Sign size={14} stroke={2} aria-hidden="true" /></span>
      <div>
        <b>{s.title}</b>
        {s.goods}
        {s.why && <p>{s.why}</p>}
        <span className="sub links">{[...s.more, s.action].map((entry, i) => entry && <span key={i}>{entry}</span>)}</span>
      </div>
      <b className="num">{s.amount}</b>
    </li>
  )
}
