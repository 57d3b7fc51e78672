import { Link } from '@tanstack/react-router'
import type { components } from '../../api/schema'
import type { Offer } from '../../api/try'
import { cartLabels } from '../../cart/labels'
import type { Line } from '../../cart/lines'
import { useFormat } from '../../format'
import { Section } from '../../parts'
import { usePermission } from '../../session'
import { useText } from '../../text'
import { usePromotionNames } from '../promotions/promotion-name'

type Schemas = components['schemas']
type Promotion = Schemas['ExplainedPromotion']
type Pricing = { offers: Offer[]; currency: string }
type CartProps = Pricing & { order: Schemas['OrderCalculated']; promotions: Promotion[]; lines: Line[] }
type ItemProps = Pricing & { item: Schemas['OrderItemCalculated']; name: string | undefined; matching: Promotion[] }

const nameOf = (offers: Offer[], id: string) => offers.find((offer) => offer.id === id)?.name ?? id

/** The offers on each line and on the whole order, then the promotions that lost. */
export function Promotions({ order, promotions: tiers, lines, offers, currency }: CartProps) {
  const text = useText().t.tried.automatic

  const promotions = usePromotionNames(tiers).map((promotion) => ({
    ...promotion,
    name: promotion.price_list ? text.ofList(promotion.name, promotion.price_list) : promotion.name,
  }))
  const renamed = (offer: Offer) => ({
    ...offer,
    name: promotions.find(({ id }) => id === offer.id)?.name ?? offer.name,
  })
  const pricing = { offers: offers.map(renamed), currency }

  const items = order.items ?? []
  const onOrder = pricing.offers.filter((offer) => offer.level !== 'ITEM')
  const lost = promotions.filter((promotion) => !promotion.applied)

  return (
    <>
      {items.length + onOrder.length > 0 && (
        <Section title={text.applied}>
          <ul className="facts" aria-label={text.applied}>
            {items.map((item, line) => (
              <Item
                key={line}
                item={item}
                name={lines[line]?.name}
                matching={promotions.filter((promotion) => promotion.lines?.includes(line))}
                {...pricing}
              />
            ))}
            {onOrder.map((offer) => (
              <li key={offer.id}>
                <b>{offer.level === 'PAYMENT' ? text.payment : text.order}</b>
                <div>
                  <Deduction name={offer.name} amount={offer.amount} currency={pricing.currency} />
                </div>
              </li>
            ))}
          </ul>
        </Section>
      )}
      {promotions.length === 0 && <p className="dim pad">{text.noMatch}</p>}
      {lost.length > 0 && (
        <Section title={text.lost}>
          <ul className="facts" aria-label={text.lost}>
            {lost.map((promotion) => (
              <Loser key={promotion.id} promotion={promotion} {...pricing} />
            ))}
          </ul>
        </Section>
      )}
    </>
  )
}

function Deduction({ name, amount, currency }: { name: string; amount: number; currency: string }) {
  const f = useFormat()

  return (
    <p className="applied-offer">
      <span>{name}</span>
      <span className="num">{f.money(-amount, currency)}</span>
    </p>
  )
}

/** A line of the priced order. One that a gift added has no name in the cart. */
function Item({ item, name, matching, offers, currency }: ItemProps) {
  const text = useText().t.tried.automatic
  const f = useFormat()

  const adjustments = item.adjustments ?? []
  const others = matching.filter((promotion) => !adjustments.some(({ offer }) => offer === promotion.id))

  const label = ({ offer: id, quantity }: Schemas['Adjustment']) => {
    const isSale = offers.some((offer) => offer.id === id && offer.sale)
    const offer = isSale ? text.sale(nameOf(offers, id)) : nameOf(offers, id)

    return quantity === item.quantity ? offer : text.units(offer, f.count(quantity), f.count(item.quantity))
  }

  return (
    <li>
      <b>{name ?? item.product?.name ?? item.source_id ?? item.product_id}</b>
      <div>
        {adjustments.map((adjustment) => (
          <Deduction key={adjustment.offer} name={label(adjustment)} amount={adjustment.amount} currency={currency} />
        ))}
        {adjustments.length === 0 && <p className="dim">{text.undiscounted}</p>}
        {others.length > 0 && <p className="dim">{text.alsoMatches(others.map((other) => other.name).join(', '))}</p>}
      </div>
    </li>
  )
}

function Loser({ promotion, offers, currency }: Pricing & { promotion: Promotion }) {
  const { t } = useText()
  const may = usePermission()
  const labels = cartLabels(t.cart, useFormat(), currency)

  const { name, campaign_id: id, reason = 'ineligible', key = '', lacks, lost_to: winners = [] } = promotion
  const cause = t.tried.automatic.declines[key] ?? t.refusals[key] ?? t.tried.automatic.reasons[reason]

  return (
    <li>
      <b>
        {may('offers') ? (
          <Link to="/campaigns/$id" params={{ id }}>
            {name}
          </Link>
        ) : (
          name
        )}
      </b>
      <div>
        <p>{lacks?.not_yet ? t.tried.notYet(labels.lacks(lacks.needs)) : cause}</p>
        {winners.length > 0 && (
          <p className="dim">{t.tried.automatic.instead(winners.map((winner) => nameOf(offers, winner)).join(', '))}</p>
        )}
      </div>
    </li>
  )
}
