import { useQueries, useQuery } from '@tanstack/react-query'
import { Link, useParams } from '@tanstack/react-router'
import * as orders from '../../api/orders'
import * as redemptions from '../../api/redemptions'
import type { components } from '../../api/schema'
import { useFormat } from '../../format'
import { Failed, Note, PageHead, Section } from '../../parts'
import { usePermission } from '../../session'
import { useText } from '../../text'
import { Refunds } from './refunds'
import { useOrderName } from './names'
import { SoldCards } from './order-cards'
import { ChangeOrder } from './order-change'
import { OrderChanges } from './order-changes'
import { OrderItems } from './order-items'
import { holdsPayment, returnedGoods, toPay } from './order-lines'
import { ReturnItems } from './order-return'
import { useNames } from './orders'
import { CustomerLink } from './parts'
import { RollBack } from './redemption'
import { RefundDue, useRefundDue } from './refund-due'
import { RedemptionRows } from './rows'

export function Order() {
  const { t } = useText()
  const f = useFormat()
  const may = usePermission()
  const { id: orderId } = useParams({ from: '/in/orders/$id' })
  const order = useQuery(orders.one(orderId))
  const o = order.data
  const changed = Boolean(useQuery(orders.changes(orderId)).data?.total)
  const orderName = useOrderName()
  const customerName = useNames([o?.customer_id])
  const [refund, showRefund] = useRefundDue(orderId)
  const uses = useQueries({
    queries: Object.values(o?.redemptions ?? {}).flatMap((r) => r.stacked ?? [r.related_object_id]).map(redemptions.one),
  })
  if (order.error) return <Failed error={order.error} again={() => void order.refetch()} />
  if (!o) return null
  const used = uses.flatMap((u) => (u.data?.object === 'redemption' ? [u.data] : []))
  const promotions = used.filter((r) => r.promotion_tier)
  const hasOnlyPromotions = promotions.length > 0 && promotions.length === uses.length
  const standing = Object.values(o.redemptions ?? {}).filter((r) => (r.stacked ? (r.rollback_stacked?.length ?? 0) < r.stacked.length : !r.rollback_date))
  const isEditable = may('roll_back', 'change') && o.status !== 'CANCELED'
  const isOpen = standing.length > 0 || holdsPayment(o)
  return (
    <>
      <PageHead crumb={<Link to="/orders" search={{ customer: '', status: '', cursor: '' }}>{t.orders}</Link>} title={orderName(o)}
        lead={<>{[t.desk.orderStatus[o.status ?? ''] ?? o.status, f.time(o.created_at)].filter(Boolean).join(' · ')} {o.customer_id && <>· <CustomerLink customer={customerName(o.customer_id)} /></>}</>}>
        {isEditable && <ReturnItems order={o} redemptions={used} offered={isOpen} />}
        {isEditable && <ChangeOrder order={o} offered={isOpen} />}
      </PageHead>
      <RefundDue refund={refund} />
      {o.status === 'CANCELED' && standing.length > 0 && (
        <Note tone="warn" action={may('roll_back', 'change') && standing[0] && <RollBack id={standing[0].related_object_id} wholeRequest onRefund={showRefund} />}>{t.desk.stillUsed}</Note>
      )}
      <div className="cols">
        <div>
          <Section title={t.desk.item}>
            {!o.items?.length && <p className="dim pad">{o.amount === 0 && changed ? t.desk.allCameBack : t.desk.noItems}</p>}
            {!!o.items?.length && <OrderItems order={o} redemptions={used} />}
          </Section>
          <OrderChanges order={orderId} currency={o.currency} />
          {may('codes', 'read') && <SoldCards order={orderId} />}
          {uses.map((u, i) => u.error && <Failed key={i} error={u.error} again={() => void u.refetch()} />)}
          {promotions.length > 0 && <Section title={t.desk.promotions}><table className="stack"><RedemptionRows redemptions={promotions} /></table></Section>}
          {!hasOnlyPromotions && (
            <Section title={t.desk.discounts}>
              {uses.length === 0 && <p className="dim pad">{changed ? t.desk.noneLeft : t.desk.nothingRedeemed}</p>}
              <table className="stack" aria-busy={uses.some((u) => u.isPending)}><RedemptionRows redemptions={used.filter((r) => !r.promotion_tier)} /></table>
            </Section>
          )}
          <Refunds order={orderId} codes={used.flatMap((r) => r.voucher?.id ?? [])} />
        </div>
        <div>
          <Sums order={o} used={used} changed={changed} />
          <Payment order={o} />
        </div>
      </div>
    </>
  )
}

/** The cash that the shop has collected and refunded. An unpaid order has none. */
function Payment({ order: o }: { order: components['schemas']['OrderCalculated'] }) {
  const { t } = useText()
  const f = useFormat()
  if (o.paid_amount === undefined) return null

  return (
    <Section title={t.returns.payment}>
      <dl className="sums">
        <div><dt>{t.returns.paid}</dt><dd>{f.money(o.paid_amount, o.currency)}</dd></div>
        <div><dt>{t.returns.refunded}</dt><dd>{f.money(o.refunded_amount ?? 0, o.currency)}</dd></div>
      </dl>
      <p className="sub pad">{t.returns.withoutCards}</p>
    </Section>
  )
}

/** Order totals. Codes and cards exclude redemptions replaced by a change; refunds have separate lines. */
function Sums({ order: o, used, changed }: { changed: boolean; order: components['schemas']['OrderCalculated']; used: components['schemas']['Redemption'][] }) {
  const { t } = useText()
  const f = useFormat()
  const took = (stand: boolean) => used.reduce((sum, r) => sum + ((r.status === 'SUCCEEDED') === stand ? (r.order?.total_applied_discount_amount ?? 0) : 0), 0)
  const back = Math.max(0, took(true) - o.total_discount_amount)
  const returned = returnedGoods(o)
  const undone = changed || returned > 0 || o.status === 'CANCELED' ? 0 : took(false)
  const wasPaid = undone > 0 && (o.status === 'PAID' || o.status === 'FULFILLED')
  return (
    <Section title={t.desk.sum}>
      <dl className="sums">
        <div><dt>{t.amount}</dt><dd>{f.money(o.amount, o.currency)}</dd></div>
        <div><dt>{t.desk.deductions}</dt><dd>{f.money(-(o.total_discount_amount + back + undone), o.currency)}</dd></div>
        {back > 0 && <div><dt>{returned > 0 ? t.desk.offWhatCameBack : t.trace.backOnCards}</dt><dd>+{f.money(back, o.currency)}</dd></div>}
        {undone > 0 && <div><dt>{t.trace.rolledBack}</dt><dd>+{f.money(undone, o.currency)}</dd></div>}
        {returned > 0 && <div><dt>{t.desk.cameBack}</dt><dd>{f.money(-returned, o.currency)}</dd></div>}
        <div className="total"><dt>{wasPaid ? t.trace.afterRollback : (t.desk.orderTotal[o.status ?? ''] ?? t.desk.toBePaid)}</dt><dd>{f.money(toPay(o), o.currency)}</dd></div>
      </dl>
      {wasPaid && o.paid_amount === undefined && <p className="sub pad">{t.trace.notWhatWasPaid}</p>}
      {back > 0 && returned === 0 && o.status !== 'CANCELED' && <p className="sub pad">{t.trace.whyOpen}</p>}
    </Section>
  )
}
