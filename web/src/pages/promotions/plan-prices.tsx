import type { Plan } from '../../api/promotion-plans'
import { useFormat } from '../../format'
import { useText } from '../../text'
import { useDates } from '../offers/terms'
import { PagedTable } from './paged-table'
import { labelOf, Name } from './plan-promotion'

type Price = NonNullable<Plan['prices']>[number]

const dayMs = 86_400_000
const yearDays = 366
const storesMax = 3

/** The most reduced product of each promotion, in the server's order. */
export function PlanPrices({ plan: { prices = [], currency, async_action_id: jobId } }: { plan: Plan }) {
  const { t } = useText()
  const text = t.promotionPlan.prices
  const f = useFormat()

  return (
    <PagedTable
      title={text.title}
      aside={jobId ? text.helpApplied : text.help}
      rows={prices}
      columns={[
        { name: t.p.offer, cell: (row) => <Name promotion={row} /> },
        { name: text.product, cell: (row) => <Product product={row.product} /> },
        {
          name: text.regular,
          isNumeric: true,
          cell: ({ product }) => (product ? f.money(product.regular_amount, currency) : '–'),
        },
        { name: text.final, isNumeric: true, cell: (row) => <FinalPrice product={row.product} currency={currency} /> },
        { name: text.duration, cell: (row) => <Duration price={row} /> },
        { name: text.where, cell: (row) => <Channels price={row} /> },
      ]}
    />
  )
}

function Product({ product }: { product: Price['product'] }) {
  const text = useText().t.promotionPlan.prices
  if (!product) return <span className="dim">{text.none}</span>

  return (
    <>
      {product.quantity > 1 && `${product.quantity} × `}
      {product.name}
      {product.stacked_with && (
        <span className="sub">{text.stacked(product.stacked_with.map(labelOf).join(', '))}</span>
      )}
    </>
  )
}

function FinalPrice({ product, currency }: { product: Price['product']; currency: string }) {
  const text = useText().t.promotionPlan.prices
  const f = useFormat()

  if (!product) return '–'
  if (product.final_amount === 0) return <b className="urgent">{text.free}</b>

  const percent = Math.min(99, Math.round(100 - (100 * product.final_amount) / product.regular_amount))

  return (
    <>
      <b>{f.money(product.final_amount, currency)}</b>
      <span className="sub">−{f.percent(percent)}</span>
    </>
  )
}

function Duration({ price: { start_date: start, expiration_date: end } }: { price: Price }) {
  const { t } = useText()
  const text = t.promotionPlan.prices
  const dates = useDates()(start, end)

  if (!end)
    return (
      <>
        {t.noEnd}
        <span className="sub">{dates}</span>
      </>
    )
  if (!start) return dates

  const days = Math.round((Date.parse(end) - Date.parse(start)) / dayMs)

  return (
    <>
      {days > yearDays ? <b className="urgent">{text.days(days)}</b> : days > 0 && text.days(days)}
      <span className="sub">{dates}</span>
    </>
  )
}

function Channels({ price: { sale, in_store: inStore, stores = [] } }: { price: Price }) {
  const { t } = useText()
  const text = t.promotionPlan.prices

  const named = stores.slice(0, storesMax)
  if (stores.length > storesMax) named.push(t.cart.others(stores.length - storesMax))

  const channels = inStore ? text.everywhere : text.online

  return (
    <>
      {named.length > 0 ? text.stores(named.join(', ')) : channels}
      <span className="sub">{sale ? text.sale : text.cart}</span>
    </>
  )
}
