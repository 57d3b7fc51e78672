import { useFormat } from '../../format'
import { useText } from '../../text'
import { useDates } from '../offers/terms'
import type { PlanRow, Price } from './plan-rows'

const dayMs = 86_400_000
const yearDays = 366
const storesMax = 3

/** The regular and final price of a row's most reduced product. */
export function Reduction({ product, currency }: { product: Price['product']; currency: string }) {
  const text = useText().t.promotionPlan.prices
  const f = useFormat()

  if (!product) return null

  const isFree = product.final_amount === 0
  const percent = Math.min(99, Math.round(100 - (100 * product.final_amount) / product.regular_amount))

  return (
    <>
      <s className="dim" title={text.regular}>
        {f.money(product.regular_amount, currency)}
      </s>{' '}
      <b className={isFree ? 'urgent' : undefined} title={text.final}>
        {isFree ? text.free : f.money(product.final_amount, currency)}
      </b>
      {!isFree && <span className="sub">−{f.percent(percent)}</span>}
    </>
  )
}

/** Explains why a row reduces no price. */
export function NoReduction({ row: { price, loss } }: { row: PlanRow }) {
  const text = useText().t.promotionPlan

  if (loss === 'noEffect') return <span className="sub urgent">{text.noEffect}</span>
  if (loss === 'outbid')
    return (
      <span className="sub urgent">
        {text.neverWins}. {text.neverWinsHelp}
      </span>
    )

  return price && !price.product && <span className="sub">{text.prices.none}</span>
}

export function Duration({ price: { start_date: start, expiration_date: end } }: { price: Price }) {
  const { t } = useText()
  const text = t.promotionPlan.prices
  const dates = useDates()(start, end)

  if (!end)
    return (
      <>
        {t.noEnd}
        {dates && <span className="sub">{dates}</span>}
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

export function Channels({ price: { sale, in_store: inStore, stores = [] } }: { price: Price }) {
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
