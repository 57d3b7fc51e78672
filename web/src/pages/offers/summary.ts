import type { Campaign } from '../../api/client'
import { shortName } from '../../campaign-name'
import { discountOptions } from '../../cart/labels'
import { useFormat } from '../../format'
import { useText } from '../../text'
import { instantOf, type Wall } from '../../zone'
import { codesOf, discountOf, formOf, isPlain, isSale, spendUnit, minimumOrderOf, perIn, readBudget, readCap, readCount, readTotalUses, readDiscount, readPrefix, type Form } from '../../offer-form/form'
import { useLimitLabels } from './limit-labels'
import { hasScope, isProgram, offerLimits, toTargets } from '../../offer-form/offer-types'
import { useConditions, useDates, useDiscountLabel, useProductNames } from './terms'

/** Formats a date and time in the project's time zone. */
export function useDateTimeLabel() {
  const { locale } = useText()
  const { zone, timeOfDay } = useFormat()
  const day = new Intl.DateTimeFormat(locale, { timeZone: 'UTC', weekday: 'short', day: 'numeric', month: 'short', year: 'numeric' })
  return (w: Wall) => (instantOf(w, zone) ? `${day.format(new Date(`${w.date}T12:00:00Z`))}, ${timeOfDay(w.time)}` : '')
}

/** Returns phrases for the completed parts of a form. */
function useParts() {
  const { t } = useText()
  const f = useFormat()
  const names = useProductNames()
  const conditions = useConditions()
  const dates = useDates()
  const dateTime = useDateTimeLabel()
  const discountLabel = useDiscountLabel()
  const limits = useLimitLabels(false)
  const s = t.o.s
  return (form: Form) => {
    const off = form.kind === 'cards' ? { money: f.amount(form.off) } : readDiscount(form, f.amount)
    const isPercent = typeof off === 'object' && 'percent' in off
    const cap = readCap(form, f.amount)
    const per = perIn(form, f.amount)
    const inAll = readTotalUses(form)
    const least = f.amount(minimumOrderOf(form))
    const person = form.person === 'some' && readCount(form.personSome)
    const isSome = form.kind !== 'cards' && form.products === 'some'
    const worth = isPercent ? f.percent(off.percent) : typeof off === 'object' && off.money ? f.money(off.money) : ''
    const products = isSome ? names(toTargets(form.targets)) || '…' : s.all
    const discount = discountOf(form, f.amount)
    const benefit = form.kind === 'cards' ? worth && s.card(worth) : hasScope(form) ? worth && joined(s.off(worth, products), ...discountOptions(t.cart, f, discount)) : discountLabel(discount)
    const others = discount?.amounts?.map((a) => f.money(a.amount_off ?? a.fixed_amount, a.currency)).join(' / ')
    const quantities = joined(...offerLimits(form).map((l) => limits([l], false)))
    return {
      quantities,
      pending: (form.targets.length > 0 && products === '…') || (form.who === 'some' && conditions.isPending(form.rules)),
      worth,
      benefit: benefit && (others ? `${benefit} (${others})` : benefit),
      channel: form.kind === 'promotion' && joined(isSale(form) && t.wizard.asSale, form.inStore ? t.wizard.alsoInStores : t.wizard.onlineOnly),
      per: per && s.per[per],
      inAll: inAll && s.inAll(inAll),
      cap: cap && s.cap(f.money(cap)),
      who: form.who === 'some' ? joined(least && t.going.fromOrder(f.money(least)), conditions.of(form.rules)) : s.everybody,
      person: person && s.person(person),
      dates: dates(form.begins === 'at' ? instantOf(form.start, f.zone) : undefined, form.ends === 'at' ? instantOf(form.end, f.zone) : undefined),
      joinBy: form.signUps === 'until' && dateTime(form.joinBy) && t.wizard.joinBy(dateTime(form.joinBy)),
      alone: form.exclusive && form.kind !== 'cards' && s.alone,
      budget: readBudget(form, f.amount),
    }
  }
}

const joined = (...parts: (string | number | false | null | undefined)[]) => parts.filter(Boolean).join(', ')

/** Summarizes the form in one sentence. A stored promotion provides the discount, since its form does not edit that. */
export function useSummary(promotion?: Campaign) {
  const { t } = useText()
  const f = useFormat()
  const partsOf = useParts()
  const s = t.o.s
  return (form: Form): string => {
    const p = partsOf(form)
    if (isProgram(form.offer)) {
      const [reward, points, price] = [f.amount(form.reward), readCount(form.points), readCount(form.rewardPoints)]
      if (!reward) return ''
      if (form.offer === 'referral') return p.worth && t.wizard.referralSummary(p.worth, f.money(reward))
      return points && price ? t.wizard.loyaltySummary(f.money(reward), f.money(Math.ceil(price / points) * spendUnit(f.amount))) : ''
    }
    const offer = !promotion ? p : isPlain(promotion) ? partsOf(formOf(promotion, f)) : { benefit: shortName(promotion.name), per: '', cap: '' }
    if (!offer.benefit) return ''
    if (p.pending) return '…'
    const isCards = form.kind === 'cards'
    return `${joined(offer.benefit, p.quantities, offer.per, offer.cap, p.who, p.joinBy, p.channel, p.person, p.inAll, p.alone, p.dates && s.inZone(p.dates, cityOf(f.zone)), form.ends === 'never' && s.open,
      p.budget ? s.budget(f.money(p.budget)) : form.budgeted === 'no' && !isCards && s.noLimit)}.`
  }
}

/** Returns a short summary of each input step. */
export function useAnswers() {
  const { t } = useText()
  const f = useFormat()
  const partsOf = useParts()
  return (form: Form): string[] => {
    if (isProgram(form.offer)) return [t.wizard.types[form.offer]] // the review step has the rest

    const p = partsOf(form)
    const uses = form.uses === 'once' ? 1 : form.uses === 'many' && readCount(form.usesMany)
    const often = form.kind === 'each' ? (uses ? t.plan.usesEach(uses) : t.plan.anyUsesEach) : uses ? t.plan.usesAll(uses) : !p.inAll && t.plan.anyUses
    const prefix = readPrefix(form.prefix)
    return [
      [t.wizard.types[form.offer], form.offer !== 'cards' && joined(t.o.kindNames[form.kind], p.channel)].filter(Boolean).join(' · '),
      p.pending ? '…' : joined(p.benefit, p.quantities, p.per, p.cap),
      p.pending ? '…' : joined(p.who, p.joinBy, p.dates, form.ends === 'never' && t.o.s.open),
      (form.kind !== 'cards' && joined(often, form.kind !== 'promotion' && p.inAll, p.person, p.budget ? t.plan.budget(f.money(p.budget)) : t.o.s.noLimit, p.alone)) || t.plan.noLimits,
      form.kind === 'shared' ? form.text.trim() : form.kind === 'promotion' ? '' : joined(t.plan.codes(codesOf(form)), prefix && t.plan.beginWith(prefix)),
    ]
  }
}

/** Returns "Berlin" for "Europe/Berlin". */
export const cityOf = (zone: string) => (zone.split('/').pop() ?? zone).replaceAll('_', ' ')
