import { Button, Modal } from '@mantine/core'
import { useDisclosure } from '@mantine/hooks'
import { useMutation, useQueries, useQuery } from '@tanstack/react-query'
import { Link, useParams } from '@tanstack/react-router'
import { useState, type FormEvent } from 'react'
import * as codes from '../../api/codes'
import * as orders from '../../api/orders'
import * as redemptions from '../../api/redemptions'
import type { components } from '../../api/schema'
import { useCodeState } from '../../code-state'
import { useFormat } from '../../format'
import { Failed, Note, PageHead, Section } from '../../parts'
import { refundedAmount, currencyOf, redeemedAmount, useOutcomeLabel } from '../../redemption'
import { usePermission } from '../../session'
import { useText } from '../../text'
import { PromotionName } from '../promotions/promotion-name'
import { RefundDue, useRefundDue } from './refund-due'
import { Refunds } from './refunds'
import { cardSuffix, useCodeDescription, useOrderName, useReason } from './names'
import { CodeName, CustomerLink } from './parts'
import { RedemptionLocation } from './location'
import { ReasonInput } from './reason-input'
import { useReplacement } from './replaced'

/** A redemption, rollback or return; each has a subset of the fields. */
type RedemptionEntry = Partial<Omit<components['schemas']['Redemption'], 'object'>> & { id: string; object: string; date: string; reason?: string }

export function Redemption() {
  const { t } = useText()
  const f = useFormat()
  const may = usePermission()
  const outcomeLabel = useOutcomeLabel()
  const knownBy = useCodeDescription()
  const reason = useReason()
  const nameOf = useOrderName()
  const { id: redemptionId } = useParams({ from: '/in/redemptions/$id' })
  const query = useQuery(redemptions.one(redemptionId))
  const [refund, showRefund] = useRefundDue(redemptionId)
  const r = query.data as RedemptionEntry | undefined
  if (query.error) return <Failed error={query.error} again={() => void query.refetch()} />
  if (!r) return null
  const back = r.object !== 'redemption'
  const worth = (n: number) => (r.voucher?.type === 'LOYALTY_CARD' ? t.desk.points(n) : f.money(n, currencyOf(r, r.voucher)))
  return (
    <>
      <PageHead crumb={<Link to="/redemptions" search={everything}>{t.redemptions}</Link>} title={`${outcomeLabel(r)}: ${worth(redeemedAmount(r))}`} lead={f.time(r.date)}>
        {may('roll_back', 'change') && r.object === 'redemption' && r.status === 'SUCCEEDED' && <RollBack id={r.id} onRefund={showRefund} />}
      </PageHead>
      <RefundDue refund={refund} />
      <Section title={t.desk.redemption}>
        <dl className="sums wrap">
          <div><dt>{t.code}</dt><dd>{r.voucher ? (may('code') ? <Link to="/codes/$id" params={{ id: r.voucher.id }}><CodeName id={r.voucher.id} code={r.voucher.code} /></Link> : <CodeName id={r.voucher.id} code={r.voucher.code} />) : (r.promotion_tier ? <PromotionName tier={r.promotion_tier} /> : t.desk.noCode)}{!r.voucher?.campaign_id && <span className="sub">{knownBy(r.voucher)}</span>}</dd></div>
          {r.voucher?.campaign_id && <div><dt>{t.campaign}</dt><dd>{may('offers') ? <Link to="/campaigns/$id" params={{ id: r.voucher.campaign_id }}>{r.voucher.campaign}</Link> : r.voucher.campaign}</dd></div>}
          {r.customer && <div><dt>{t.customer}</dt><dd><CustomerLink customer={r.customer} /></dd></div>}
          {r.order?.id && <div><dt>{t.desk.order}</dt><dd><Link to="/orders/$id" params={{ id: r.order.id }}>{nameOf(r.order)}</Link></dd></div>}
          {r.branch_id && <RedemptionLocation branch={r.branch_id} till={r.till_id} at={r.date} />}
          {refundedAmount(r) > 0 && <div><dt>{t.trace.backSince}</dt><dd>{worth(refundedAmount(r))}</dd></div>}
          {refundedAmount(r) > 0 && <div><dt>{t.trace.stands}</dt><dd>{worth(redeemedAmount(r) - refundedAmount(r))}</dd></div>}
          {r.reason && <div><dt>{t.desk.reason}</dt><dd>{reason(r.reason)}</dd></div>}
          {back && r.redemption && <div><dt>{t.desk.redemption}</dt><dd><Link to="/redemptions/$id" params={{ id: r.redemption }}>{t.desk.details}</Link></dd></div>}
          {r.replaced_by && <div><dt>{t.desk.sinceChange}</dt><dd><Link to="/redemptions/$id" params={{ id: r.replaced_by }}>{t.desk.inItsPlace}</Link></dd></div>}
          <div><dt>{t.desk.redemptionId}</dt><dd className="mono">{r.id}</dd></div>
        </dl>
      </Section>
      {!back && !r.replaced_by && <Refunds order={r.order?.id} codes={r.voucher ? [r.voucher.id] : []} of={r.id} />}
    </>
  )
}

const everything = { result: '', campaign: '', customer: '', from: '', until: '', request: '', cursor: '' }

type RollBackProps = {
  id: string
  small?: boolean
  /** Rolls back a request with all its codes, instead of one code. */
  wholeRequest?: boolean
  /** The page shows the refund, because a rollback removes this component. */
  onRefund: (refund: redemptions.CashRefund) => void
}

/** Rolls back a redemption and records a reason. */
export function RollBack({ id, small, wholeRequest, onRefund }: RollBackProps) {
  const { t } = useText()
  const [open, box] = useDisclosure(false)
  const [reason, setReason] = useState('')
  const act = useMutation({
    ...redemptions.rollBack(id, wholeRequest),
    onSuccess: (refund) => {
      box.close()
      onRefund(refund)
    },
  })
  const begin = () => {
    act.reset()
    box.open()
  }
  const submit = (e: FormEvent) => {
    e.preventDefault()
    act.mutate(reason)
  }
  return (
    <>
      {small ? <button type="button" className="link" onClick={begin}>{t.rollBack}</button> : <Button variant="default" onClick={begin}>{t.rollBack}</Button>}
      <Modal opened={open} onClose={box.close} title={t.rollBack} closeButtonProps={{ 'aria-label': t.close }}>
        <form className="form" onSubmit={submit}>
          <RollbackPreview id={id} />
          <p>{t.desk.rollBackLead}</p>
          <ReasonInput description={t.desk.reasonHelp} value={reason} onChange={(e) => setReason(e.currentTarget.value)} data-autofocus />
          {act.error && <Failed error={act.error} />}
          <div className="acts end">
            <Button variant="default" onClick={box.close}>{t.cancel}</Button>
            <Button type="submit" color="red.8" loading={act.isPending}>{t.rollBack}</Button>
          </div>
        </form>
      </Modal>
    </>
  )
}

/** A redemption's active codes with their remaining amounts. */
function RollbackPreview({ id }: { id: string }) {
  const { t } = useText()
  const f = useFormat()
  const named = useQuery(redemptions.one(id))
  const whole = named.data as RedemptionEntry | undefined
  const isOfSeveral = whole?.related_object_type === 'redemption'
  const order = useQuery({ ...orders.one(whole?.order?.id ?? ''), enabled: Boolean(whole?.order?.id) })
  const parts = useQueries({ queries: (order.data?.redemptions?.[id]?.stacked ?? []).map(redemptions.one) })
  const failed = [named, order, ...parts].find((q) => q.error)
  if (failed) return <Failed error={failed.error} again={() => void failed.refetch()} />
  const standing = (isOfSeveral ? parts.map((p) => p.data as RedemptionEntry | undefined) : [whole]).flatMap((r) => (r?.status === 'SUCCEEDED' ? [r] : []))
  const others = !isOfSeveral && Object.values(order.data?.redemptions ?? {}).flatMap((r) => r.stacked ?? [r.related_object_id]).some((relatedId) => relatedId !== id)
  return (
    <>
      <p className="dim">{[whole?.customer?.name, whole?.order?.source_id && t.closing.order(whole.order.source_id), whole && f.time(whole.date)].filter(Boolean).join(' · ')}</p>
      <dl className="sums">
        {standing.map((r) => {
          const left = redeemedAmount(r) - refundedAmount(r)
          return (
            <div key={r.id}>
              <dt>{r.voucher ? <><CodeName id={r.voucher.id} code={r.voucher.code} /> {r.voucher.campaign}</> : (r.promotion_tier ? <PromotionName tier={r.promotion_tier} /> : t.desk.noCode)}</dt>
              <dd>{r.voucher?.type === 'LOYALTY_CARD' ? t.desk.points(left) : left > 0 && f.money(left, currencyOf(r, r.voucher))}</dd>
            </div>
          )
        })}
      </dl>
      {standing.map((r) => r.voucher && <UnusableWarning key={r.id} code={r.voucher.id} />)}
      {whole?.customer && !others && <p className="dim">{t.desk.countsNoMore}</p>}
      {others && <Note tone="warn">{t.trace.onlyThis}</Note>}
    </>
  )
}

/** Warns if a code stays unusable after a rollback. */
function UnusableWarning({ code }: { code: string }) {
  const { t } = useText()
  const v = useQuery(codes.one(code)).data
  const stateOf = useCodeState(v ? [v] : [])
  const replaced = useReplacement(v) // refunds move to the replacement
  if (!v || replaced) return null
  const { redemption: _uses, gift: _money, ...unused } = v
  const state = stateOf(unused as typeof v)
  return (state === 'ended' || state === 'paused') && <Note tone="warn">{(state === 'ended' ? t.desk.staysEnded : t.desk.staysOff)(cardSuffix(v.id, v.code))}</Note>
}
