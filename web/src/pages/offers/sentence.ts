import { useFormat } from '../../format'
import { useText } from '../../text'
import { instantOf, type Wall } from '../../zone'
import { codesOf, readBudget, readCount, readOff, type Form } from './form'

/** A day and a time as the clocks of the shop show them; the end of a day as 24:00. */
export function useWhen() {
  const { locale } = useText()
  const { zone } = useFormat()
  const day = new Intl.DateTimeFormat(locale, { timeZone: 'UTC', weekday: 'short', day: 'numeric', month: 'short', year: 'numeric' })
  return (w: Wall) => (instantOf(w, zone) ? `${day.format(new Date(`${w.date}T12:00:00Z`))}, ${w.time}` : '')
}

/** What the wizard has understood, as somebody would say it. What is still open is left out. */
export function useSentence() {
  const { t } = useText()
  const f = useFormat()
  const when = useWhen()
  return (form: Form): string => {
    const s = t.o.s
    const off = readOff(form, f.amount)
    const parts: string[] = []
    if (form.kind === 'cards') {
      const worth = f.amount(form.off)
      if (worth) parts.push(s.card(f.money(worth)))
    } else if (off && off !== 'unit') {
      const what = form.products === 'some' ? s.some(form.targets.length) : s.all
      parts.push(s.off('percent' in off ? f.percent(off.percent) : f.money(off.money), what))
      const cap = form.capped === 'yes' && 'percent' in off ? f.amount(form.cap) : undefined
      if (cap) parts.push(s.cap(f.money(cap)))
    }
    if (parts.length === 0) return ''
    parts.push(form.who === 'some' ? s.conditions(form.rules.length) : s.everybody)
    const person = form.person === 'some' ? readCount(form.personSome) : undefined
    if (person) parts.push(s.person(person))
    if (form.begins === 'at' && when(form.start)) parts.push(s.from(when(form.start)))
    if (form.ends === 'at' && when(form.end)) parts.push(s.until(when(form.end), cityOf(f.zone)))
    if (form.ends === 'never') parts.push(s.open)
    const budget = readBudget(form, f.amount)
    if (budget) parts.push(s.budget(f.money(budget)))
    if (form.budgeted === 'no' && form.kind !== 'cards') parts.push(s.noLimit)
    return `${parts.join(', ')}.`
  }
}

/** The answers of the wizard's first five steps, each in a few words. */
export function useAnswers() {
  const { t } = useText()
  const f = useFormat()
  const when = useWhen()
  const joined = (...parts: (string | number | false | undefined)[]) => parts.filter(Boolean).join(', ')
  return (form: Form): string[] => {
    const s = t.o.s
    const off = form.kind === 'cards' ? { money: f.amount(form.off) } : readOff(form, f.amount)
    const uses = form.uses === 'once' ? 1 : form.uses === 'many' && readCount(form.usesMany)
    const person = form.person === 'some' && readCount(form.personSome)
    const budget = readBudget(form, f.amount)
    return [
      t.o.kindNames[form.kind],
      joined(off && off !== 'unit' && ('percent' in off ? f.percent(off.percent) : f.money(off.money)), form.kind !== 'cards' && form.products === 'some' && s.some(form.targets.length)),
      joined(form.who === 'some' ? t.o.conditions : t.o.whoAll, form.begins === 'at' && s.from(when(form.start)), form.ends === 'at' && s.until(when(form.end), cityOf(f.zone))),
      (form.kind !== 'cards' && joined(uses && t.plan.usesAll(uses), person && s.person(person), budget && f.money(budget))) || t.plan.noLimits,
      form.kind === 'shared' ? form.text : form.kind === 'promotion' ? '' : t.plan.codes(codesOf(form)),
    ]
  }
}

/** "Berlin" of "Europe/Berlin". */
export const cityOf = (zone: string) => (zone.split('/').pop() ?? zone).replaceAll('_', ' ')
