import type { Plan } from '../../api/promotion-plans'
import { useFormat } from '../../format'
import { useText } from '../../text'
import { BeforeAfter } from '../approvals/before-after'
import { useDates } from '../offers/terms'
import { PagedTable } from './paged-table'

type Change = NonNullable<Plan['price_changes']>[number]

/** What customers pay without and with a plan that has not been applied. */
export function PriceChanges({ plan }: { plan: Plan }) {
  const { t } = useText()
  const text = t.promotionPlan.priceChanges
  const f = useFormat()
  const dates = useDates()

  const product = ({ name, quantity }: Change) => (quantity > 1 ? `${quantity} × ${name}` : name)

  const price = (change: Change) => (
    <BeforeAfter from={f.money(change.before_amount, plan.currency)} to={f.money(change.after_amount, plan.currency)} />
  )

  const scope = ({ start_date: start, expiration_date: end, channel }: Change) => (
    <>
      {dates(start, end) || t.noEnd}
      {channel && <span className="sub">{text.channels[channel]}</span>}
    </>
  )

  return (
    <PagedTable
      title={text.title}
      aside={plan.more_price_changes ? text.partial : text.help}
      rows={plan.price_changes ?? []}
      columns={[
        { name: text.product, cell: product },
        { name: t.promotionPlan.prices.title, cell: price },
        { name: t.promotionPlan.period, cell: scope },
      ]}
    />
  )
}
