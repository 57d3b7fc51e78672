import { useQuery } from '@tanstack/react-query'
import * as products from '../../api/products'
import type { components } from '../../api/schema'
import { useFormat } from '../../format'
import { usePermission } from '../../session'
import { useText } from '../../text'
import { PromotionName } from '../promotions/promotion-name'
import { discountsOf, totalOf, type LineDiscount } from './line-discounts'
import { useCodeDescription } from './names'
import { nameOf, priceOf } from '../../order-lines'

type Schemas = components['schemas']
type Line = Schemas['OrderItemCalculated']
type Props = { order: Schemas['OrderCalculated']; charges: number; redemptions: Schemas['Redemption'][] }

/** An order's lines, with their discounts and final amounts. */
export function OrderItems({ order, charges, redemptions }: Props) {
  const { t } = useText()
  const f = useFormat()

  return (
    <table className="stack">
      <thead>
        <tr>
          <th>{t.desk.item}</th>
          <th className="num">{t.desk.quantity}</th>
          <th className="num">{t.desk.price}</th>
          <th className="num">{t.desk.sum}</th>
        </tr>
      </thead>
      <tbody>
        {order.items?.map((line, position) => (
          <ItemRow key={position} line={line} discounts={discountsOf(line, redemptions)} currency={order.currency} />
        ))}
        {charges !== 0 && (
          <tr>
            <td className="a1" colSpan={3}>
              {charges > 0 ? t.desk.surcharge : t.desk.reduction}
            </td>
            <td className="num a2">{f.money(charges, order.currency)}</td>
          </tr>
        )}
      </tbody>
    </table>
  )
}

type DiscountProps = { discounts: LineDiscount[]; currency: string | undefined }

function ItemRow({ line, discounts, currency }: DiscountProps & { line: Line }) {
  const { t } = useText()
  const f = useFormat()
  const price = priceOf(line)

  return (
    <tr>
      <td className="a1">
        <ItemName line={line} />
        <span className="sub">{line.sku?.source_id ?? line.product?.source_id}</span>
        <LineDiscounts discounts={discounts} currency={currency} />
        {Boolean(line.returned_quantity) && (
          <span className="sub urgent">{t.desk.unitsBack(f.count(line.returned_quantity))}</span>
        )}
      </td>
      <td className="num a3" data-l={t.desk.quantity}>
        {f.count(line.quantity)}
      </td>
      <td className="num hide-s">{price !== undefined && f.money(price, currency)}</td>
      <td className="num a2">
        {f.money((line.amount ?? 0) - totalOf(discounts), currency)}
        {discounts.length > 0 && (
          <span className="sub">
            <s>{f.money(line.amount, currency)}</s>
            <span className="hidden"> {t.desk.beforeDiscounts}</span>
          </span>
        )}
      </td>
    </tr>
  )
}

/** Names each offer that reduced a line. */
export function LineDiscounts({ discounts, currency }: DiscountProps) {
  const { t } = useText()
  const f = useFormat()
  const describeCode = useCodeDescription()

  return discounts.map(({ amount, redemption }) => (
    <span key={redemption?.id ?? ''} className="sub">
      {redemption?.promotion_tier ? (
        <PromotionName tier={redemption.promotion_tier} />
      ) : (
        (describeCode(redemption?.voucher) ?? t.desk.lineDiscount)
      )}
      : <span className="nowrap">{f.money(-amount, currency)}</span>
    </span>
  ))
}

/** A line may have only a product ID, as in a POS card sale. */
function ItemName({ line }: { line: Line }) {
  const { t } = useText()
  const may = usePermission()
  const name = nameOf(line, t.desk.shipping)
  const id = name === line.product_id && name?.startsWith('prod_') ? name : ''

  return useQuery({ ...products.one(id), enabled: id !== '' && may('products') }).data?.name ?? name
}
