// Labels for a code's scope, requirements and shortfalls, shared by the POS, console and portal.
import type { components } from '../api/schema'
import type { CartText } from '../text/cart'
import { unhandled } from '../unhandled'

type Schemas = components['schemas']
export type Requirement = Schemas['Need']
export type Shortfall = Schemas['Lacks']
export type Items = Schemas['NamedGoods']
export type Terms = Schemas['Terms']
type Discount = Schemas['Discount']
type Numbers = { money: (minor: number | undefined, currency?: string) => string; percent: (n: number) => string }

/** The built-in shipping product. */
export const shippingUnit = 'prod_5h1pp1ng'
const shipping = [shippingUnit, '5h1pp1ng']

export const isShipping = (product: string | undefined) => shipping.includes(product ?? '')
export const isFreeShipping = (d: Discount | null | undefined) => d?.type === 'UNIT' && isShipping(d.unit_type)
/** The discount's cap: across all lines if set, otherwise per order or line. */
export const capOf = (d: Discount | null | undefined) => d?.aggregated_amount_limit || (d?.type === 'PERCENT' && d.amount_limit) || undefined
export const capital = (text: string) => text.charAt(0).toLocaleUpperCase() + text.slice(1)

/** How often a product amount applies per order, by effect. */
const pers = {
  APPLY_TO_ITEMS_PROPORTIONALLY: 'order', APPLY_TO_ITEMS_PROPORTIONALLY_BY_QUANTITY: 'order', APPLY_TO_ITEMS_BY_QUANTITY: 'piece',
  APPLY_TO_ITEMS: 'line', APPLY_TO_EVERY: 'line', APPLY_TO_CHEAPEST: 'cheapest', APPLY_TO_MOST_EXPENSIVE: 'dearest',
} as const
export type Per = (typeof pers)[keyof typeof pers]

/** Whether each set of `buy` adds the amount again. */
const repeatsAmount = (d: Discount) => d.type === 'AMOUNT' && (d.buy?.repeat ?? 1) > 1 && !d.aggregated_quantity_limit && !d.buy?.get

/** Defined only for amounts off products. */
export const perOf = (d: Discount | null | undefined) =>
  (d?.type === 'AMOUNT' && !d.bundle?.length && !repeatsAmount(d) ? (pers as Record<string, Per>)[d.effect ?? (d.applicable_to?.length ? 'APPLY_TO_ITEMS' : '')] : undefined)

/** `buy.repeat` has no value for "unlimited". */
export const unlimitedRepeat = 1_000_000

/** Describes the sets that earn further units, or an amount again. */
function setsOf(t: CartText, f: Pick<Numbers, 'money'>, d: Discount | null | undefined): string[] {
  const { quantity = 0, amount, get, repeat = 1 } = d?.buy ?? {}
  if (!d || (!amount && !get && !repeatsAmount(d))) return []

  const set = amount ? f.money(amount, d.currency) : t.articles(quantity)
  const [further, perSet] = repeat > 1 ? [t.furtherEvery, t.forEvery] : [t.furtherOnce, t.onceFrom]
  const earned = get ? further(t.articles(get), set) : perSet(set)

  return repeat > 1 && repeat < unlimitedRepeat ? [earned, t.timesAtMost(repeat)] : [earned]
}

/** Describes the options that any type of discount can have. */
export const discountOptions = (t: CartText, f: Pick<Numbers, 'money'>, d: Discount | null | undefined) => [...setsOf(t, f, d), d?.same && t.countedPer[d.same], d?.exclude_sale_items && t.exceptSaleItems].filter(Boolean)

/** The paid and discounted units of a "buy X, get Y" discount. Other discounts have none. */
function buyGetOf(d: Discount): [buy: number, get: number] | undefined {
  const inBundle = (fullPrice: boolean) => (d.bundle ?? []).reduce((sum, item) => sum + (Boolean(item.full_price) === fullPrice ? item.quantity : 0), 0)
  if (inBundle(true) > 0) return [inBundle(true), inBundle(false)]

  const [required, get] = [d.buy?.quantity ?? 0, d.aggregated_quantity_limit ?? 0]
  if (!required || !get) return undefined

  // Discounted units count toward the purchase, unless they are other products.
  const [bought, discounted] = [d.buy?.of ?? [], d.applicable_to ?? []]
  const overlap = !bought.length || !discounted.length || bought.some((a) => discounted.some((b) => (a.id ?? a.source_id) === (b.id ?? b.source_id)))
  const buy = overlap ? required - get : required

  return buy > 0 ? [buy, get] : undefined
}

/**
 * Builds labels in t's language. currency defaults to the project's. Long product lists are
 * truncated with a count.
 */
export function cartLabels(t: CartText, f: Numbers, currency?: string, productsShown = 3) {
  const list = (type: 'conjunction' | 'disjunction', parts: string[]) => new Intl.ListFormat(document.documentElement.lang || 'en', { type }).format(parts)
  const names = (products: { name: string }[] = [], type: 'conjunction' | 'disjunction' = 'disjunction') =>
    list(type, [...products.slice(0, productsShown).map((g) => g.name), ...(products.length > productsShown ? [t.others(products.length - productsShown)] : [])])
  const productsOf = (n: Requirement) => (n.except ? t.but(names(n.of) || t.anything, names(n.except, 'conjunction')) : names(n.of))
  const measure = (n: Requirement, value: number) => (n.kind === 'amount' ? f.money(value, currency) : t.articles(value))

  /** "20% off, at most €30.00" */
  const benefitOf = (d: Discount | null | undefined): string => {
    const most = capOf(d)
    const perBundle = (benefit: string) => (d?.bundle?.length ? t.perBundle(benefit) : benefit)
    const capped = d?.bundle?.length ? t.offPerBundleAtMost : t.offAtMost
    const off = (what: string) => (most ? capped(what, f.money(most, d?.currency)) : perBundle(t.off(what)))

    const deal = d?.type === 'PERCENT' && buyGetOf(d)
    if (deal) {
      const percent = f.percent(d.percent_off ?? 0)
      if (most) return t.buyGetOff(...deal, t.offAtMost(percent, f.money(most, d.currency)))

      return d.percent_off === 100 ? t.buyGetFree(...deal) : t.buyGetOff(...deal, t.off(percent))
    }

    switch (d?.type) {
      case undefined: return ''
      case 'PERCENT': return off(f.percent(d.percent_off ?? 0))
      case 'AMOUNT': return [off(f.money(d.amount_off, d.currency)), t.per[perOf(d) ?? '']].filter(Boolean).join(', ')
      case 'FIXED': return perBundle(t.priced(f.money(d.fixed_amount, d.currency)))
      case 'UNIT': return isFreeShipping(d) ? t.freeShipping : t.free
      default: return unhandled(d as never, '')
    }
  }

  const gives = (d: Discount | null | undefined): string => [benefitOf(d), ...discountOptions(t, f, d)].join(', ')

  /** "From €60.00 of Winter shoes" */
  const need = (n: Requirement): string => {
    switch (n.kind) {
      case 'amount':
      case 'quantity': {
        const [least, most] = [n.least, n.most].map((value) => (value === undefined ? undefined : measure(n, value)))
        const span = least && most ? t.between(least, most) : least ? t.from(least) : t.upTo(most ?? '')
        return productsOf(n) ? t.of(span, productsOf(n)) : span
      }
      case 'item': return productsOf(n) ? t.withItem(productsOf(n)) : t.withOrder
      case 'no_item': return t.withoutItem(productsOf(n))
      case 'only_items': return t.onlyItems(productsOf(n))
      case 'customer': return t.forCustomers
      case 'first_order': return t.firstOrder
      case 'shipping': return t.withShipping
      case 'order': return t.withOrder
      case 'other': return n.message ?? t.otherCondition
      default: return unhandled(n.kind, t.otherCondition)
    }
  }

  /** "2 × Wool gloves for free", "On at most 2 articles (Panniers)" */
  const units = ({ kind, count = 0, of }: Schemas['TermsUnits']): string => {
    if (kind === 'free') return t.freeUnits(count, names(of))
    const said = { most: t.mostUnits(t.articles(count)), most_of_each: t.mostOfEach(t.articles(count)), cheapest: t.cheapest, dearest: t.dearest, repeat: count < unlimitedRepeat ? t.repeats(count) : t.repeatsAlways }[kind]
    return of ? `${said} (${names(of)})` : said
  }

  /** A shortfall and its subject: "€12.00 more", "of Winter shoes". */
  const missing = (n: Requirement): [much: string, of?: string] => {
    switch (n.kind) {
      case 'amount':
      case 'quantity': {
        const much = n.missing ? t.amountMore(measure(n, n.missing))
          : n.actual !== undefined && n.most !== undefined ? t.tooMuch(measure(n, n.actual - n.most))
          : n.least !== undefined ? t.atLeast(measure(n, n.least)) : t.theArticles
        return productsOf(n) ? [much, t.ofGoods(productsOf(n))] : [much]
      }
      case 'item': return [productsOf(n) ? t.anItem(productsOf(n)) : t.theArticles]
      case 'no_item': return [t.noItem(productsOf(n))]
      case 'only_items': return [t.nothingBut(productsOf(n))]
      case 'customer': return [t.aCustomer]
      case 'first_order': return [t.aFirstOrder]
      case 'shipping': return [t.shipping]
      case 'order': return [t.anOrder]
      case 'other': return [t.aCondition]
      default: return unhandled(n.kind, [t.aCondition])
    }
  }

  return {
    names, gives, need, missing, measure,
    /** "€12.00 more of Winter shoes and a known customer" */
    lacks: (needs: Requirement[]) => list('conjunction', needs.map((n) => missing(n).join(' '))),
    /** One phrase per condition: "For Winter shoes only", "From €60.00", "For the first order". */
    conditions: (terms: Pick<Terms, 'for' | 'not_for' | 'needs' | 'branches' | 'units'>) => [...new Set([
      ...(terms.branches ? [t.onlyAt(names(terms.branches.map((name) => ({ name })), 'conjunction'))] : []),
      ...(terms.for ? [t.onlyFor(names(terms.for, 'conjunction'))] : []),
      ...(terms.not_for ? [t.notFor(names(terms.not_for, 'conjunction'))] : []),
      ...(terms.needs ?? []).map(need),
      ...(terms.units ?? []).map(units),
    ])],
  }
}
