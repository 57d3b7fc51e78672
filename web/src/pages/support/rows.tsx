import { Link } from '@tanstack/react-router'
import type { ReactNode } from 'react'
import type { components } from '../../api/schema'
import { useFormat } from '../../format'
import { refundedAmount, currencyOf, redeemedAmount, useOutcomeLabel } from '../../redemption'
import { usePermission } from '../../session'
import { useText } from '../../text'
import { PromotionName } from '../promotions/promotion-name'
import { useLocationName } from '../branches/limit-scope'
import { useDeclineReason } from '../offers/decline-reason'
import { DeclinedOffer } from './declined-offer'
import { useCodeDescription, useOrderName, useOrderStatus, useReason } from './names'
import { isReversed } from '../../order-lines'
import { CodeName, CustomerLink, OrderNumber } from './parts'

type Schemas = components['schemas']
type Entry = Schemas['RedemptionList']['redemptions'][number]

export function OrderRows({ orders, who }: { orders: Schemas['OrderCalculated'][]; who?: (o: Schemas['OrderCalculated']) => ReactNode }) {
  const { t } = useText()
  const f = useFormat()
  const nameOf = useOrderName()
  const statusOf = useOrderStatus()
  return (
    <tbody>
      {orders.map((o) => (
        <tr key={o.id}>
          <td className="a1"><Link to="/orders/$id" params={{ id: o.id ?? '' }} className="row">{nameOf(o)}</Link>{who && <span className="sub">{who(o)}</span>}</td>
          <td className="nowrap a3">{f.time(o.created_at)}</td>
          <td className="a4">{statusOf(o, isReversed(o))}{o.returned_amount !== undefined && <span className="sub">{t.desk.cameBack}</span>}</td>
          <td className="num a2">
            {f.money(o.paid_amount ?? o.total_amount, o.currency)}
            {o.refunded_amount ? <span className="sub">{t.trace.ofItBack(f.money(o.refunded_amount, o.currency))}</span> : null}
          </td>
        </tr>
      ))}
    </tbody>
  )
}

/** A rolled-back redemption still counts on its original day. */
const isUndone = (r: Entry) => r.object === 'redemption' && r.status === 'ROLLED_BACK' && !r.replaced_by

export function RedemptionRows({ redemptions, who }: { redemptions: Entry[]; who?: boolean }) {
  const { t } = useText()
  const f = useFormat()
  const what = useOutcomeLabel()
  const knownBy = useCodeDescription()
  const reason = useReason()
  const isAlike = (v: { id: string; code: string }) => redemptions.some((other) => other.voucher?.code === v.code && other.voucher.id !== v.id)
  const worth = (r: Entry, n: number) => (r.voucher?.type === 'LOYALTY_CARD' ? t.desk.points(n) : f.money(n, currencyOf(r, r.voucher)))
  const may = usePermission()
  return (
    <tbody>
      {redemptions.map((r) => (
        <tr key={r.id}>
          <td className="nowrap a3"><Link to="/redemptions/$id" params={{ id: r.id }} className="row">{f.time(r.date)}</Link></td>
          <td className="a1">
            {r.voucher ? (may('code') ? <Link to="/codes/$id" params={{ id: r.voucher.id }}><CodeName id={r.voucher.id} code={r.voucher.code} alike={isAlike(r.voucher)} /></Link> : <CodeName id={r.voucher.id} code={r.voucher.code} alike={isAlike(r.voucher)} />) : (r.promotion_tier ? <PromotionName tier={r.promotion_tier} /> : t.desk.noCode)}
            <span className="sub">{knownBy(r.voucher)}</span>
          </td>
          {who && <td className="a5"><CustomerLink customer={r.customer} /></td>}
          <td className="a4">
            {isUndone(r) ? <>{t.redeemed}<span className="sub">{t.trace.allBack}</span></> : what(r)}
            {'replaced_by' in r && r.replaced_by && <span className="sub">{t.trace.backAtChange}</span>}
            {'reason' in r && r.reason && <span className="sub">{reason(r.reason)}</span>}
            {refundedAmount(r) > 0 && <span className="sub">{t.trace.ofItBack(worth(r, refundedAmount(r)))}</span>}
            {'past' in r && r.past && <span className="sub">{t.trace.past}</span>}
          </td>
          <td className="num a2">{worth(r, r.object === 'redemption_rollback' ? 0 - Math.abs(redeemedAmount(r)) : redeemedAmount(r))}</td>
        </tr>
      ))}
    </tbody>
  )
}

export function RefusalRows({ refusals }: { refusals: Schemas['Refusal'][] }) {
  const { t } = useText()
  const why = useDeclineReason()
  const place = useLocationName()
  const f = useFormat()
  return (
    <tbody>
      {refusals.map((r, i) => (
        <tr key={`${r.created_at} ${r.request_id} ${i}`}>
          <td className="nowrap a3">{f.time(r.created_at)}</td>
          <td className="a1">
            <DeclinedOffer decline={r} />
            <span className="sub">{[why(r), place(r), r.operation === 'validation' && t.failedValidation].filter(Boolean).join(' · ')}</span>
          </td>
          <td className="a2"><OrderNumber of={r} /></td>
          <td className="a5 mono small dim">{r.request_id}</td>
        </tr>
      ))}
    </tbody>
  )
}
