import { useQueries, useQuery } from '@tanstack/react-query'
import { Link, useParams } from '@tanstack/react-router'
import * as orders from '../../api/orders'
import * as redemptions from '../../api/redemptions'
import { useFormat } from '../../format'
import { Failed, Note, PageHead, Section } from '../../parts'
import { usePermission } from '../../session'
import { useText } from '../../text'
import { Refunds } from './refunds'
import { useOrderName, useOrderStatus } from './names'
import { CancelOrder } from './order-cancel'
import { SoldCards } from './order-cards'
import { ChangeOrder } from './order-change'
import { OrderChanges } from './order-changes'
import { GoodwillRefund } from './order-goodwill'
import { OrderItems } from './order-items'
import { holdsPayment } from '../../order-lines'
import { OrderMoney } from './order-money'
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
  const money = useQuery(orders.receipt(orderId))
  const [o, receipt] = [order.data, money.data]
  const changes = useQuery(orders.changes(orderId)).data?.data ?? []
  const changed = changes.length > 0
  const hadItems = changes.some((change) => change.items_before?.length)
  const orderName = useOrderName()
  const statusOf = useOrderStatus()
  const customerName = useNames([o?.customer_id])
  const [refund, showRefund] = useRefundDue(orderId)
  const uses = useQueries({
    queries: Object.values(o?.redemptions ?? {}).flatMap((r) => r.stacked ?? [r.related_object_id]).map(redemptions.one),
  })
  const failed = [order, money].find((query) => query.error)
  if (failed) return <Failed error={failed.error} again={() => void Promise.all([order.refetch(), money.refetch()])} />
  if (!o || !receipt) return null
  const used = uses.flatMap((u) => (u.data?.object === 'redemption' ? [u.data] : []))
  const promotions = used.filter((r) => r.promotion_tier)
  const codes = used.filter((r) => r.voucher) // a sale without offers has a redemption of nothing
  const isLoading = uses.some((u) => u.isPending)
  const hasOnlyPromotions = promotions.length > 0 && codes.length === 0
  const standing = Object.values(o.redemptions ?? {}).filter((r) => (r.stacked ? (r.rollback_stacked?.length ?? 0) < r.stacked.length : !r.rollback_date))
  const isEditable = may('roll_back', 'change') && o.status !== 'CANCELED'
  const isOpen = standing.length > 0 || holdsPayment(o)
  return (
    <>
      <PageHead crumb={<Link to="/orders" search={{ customer: '', status: '', cursor: '' }}>{t.orders}</Link>} title={orderName(o)}
        lead={<>{[statusOf(o, receipt.state === 'REVERSED'), f.time(o.created_at)].filter(Boolean).join(' · ')} {o.customer_id && <>· <CustomerLink customer={customerName(o.customer_id)} /></>}</>}>
        {isEditable && <ReturnItems order={o} receipt={receipt} redemptions={used} offered={isOpen} />}
        {isEditable && <ChangeOrder order={o} receipt={receipt} offered={isOpen} />}
        {may('goodwill', 'change') && <GoodwillRefund receipt={receipt} />}
        {may('cancel', 'change') && <CancelOrder receipt={receipt} />}
      </PageHead>
      <RefundDue refund={refund} />
      {o.status === 'CANCELED' && standing.length > 0 && (
        <Note tone="warn" action={may('roll_back', 'change') && standing[0] && <RollBack id={standing[0].related_object_id} wholeRequest onRefund={showRefund} />}>{t.desk.stillUsed}</Note>
      )}
      <div className="cols">
        <div>
          <Section title={t.desk.item}>
            {!o.items?.length && <p className="dim pad">{changed && (o.amount === 0 || hadItems) ? t.desk.allCameBack : t.desk.noItems}</p>}
            {!!o.items?.length && <OrderItems order={o} charges={receipt.charges_amount} redemptions={used} />}
          </Section>
          <OrderChanges order={orderId} currency={o.currency} />
          {may('codes', 'read') && <SoldCards order={orderId} />}
          {uses.map((u, i) => u.error && <Failed key={i} error={u.error} again={() => void u.refetch()} />)}
          {promotions.length > 0 && <Section title={t.desk.promotions}><table className="stack"><RedemptionRows redemptions={promotions} /></table></Section>}
          {!hasOnlyPromotions && (
            <Section title={t.desk.discounts}>
              {codes.length === 0 && !isLoading && <p className="dim pad">{changed && uses.length === 0 ? t.desk.noneLeft : t.desk.nothingRedeemed}</p>}
              <table className="stack" aria-busy={isLoading}><RedemptionRows redemptions={codes} /></table>
            </Section>
          )}
          <Refunds order={orderId} codes={used.flatMap((r) => r.voucher?.id ?? [])} />
        </div>
        <div>
          <OrderMoney receipt={receipt} />
        </div>
      </div>
    </>
  )
}
