import type { Formats } from '../../formats'
import type { Text } from '../../text/en'
import { instantOf } from '../../zone'
import { grows, minimumOrderOf, readBudget, readCount, readDiscount, readPrefix, type Form } from './form'

export type Problems = Partial<Record<keyof Form, string>>
export type StepProps = { form: Form; wrong: Problems; set: (changes: Partial<Form>) => void }

/** A checkout takes a code as it is written, and nobody hears a blank. */
export const hasBlank = (code: string) => /\s/.test(code.trim())

/** What is missing or wrong in a step, by the field. An empty field is never "everything". Only a campaign that has begun may have an end that is past. */
export function problemsOf(step: number, form: Form, t: Text, { zone, amount, notMoney }: Formats, begun = false): Problems {
  const out: Problems = {}
  const say = (wrong: boolean, field: keyof Form, what: string) => {
    if (wrong && !out[field]) out[field] = what
  }
  const o = t.o
  const noMoney = (typed: string) => (typed.trim() ? notMoney(typed, o.badMoney, t.otherMoney) : o.needsAmount)
  const cards = form.kind === 'cards'
  if (step === 1) say(!form.name.trim(), 'name', o.needsName)
  if (step === 2 && cards) say(!amount(form.off), 'off', noMoney(form.off))
  if (step === 2 && !cards) {
    const off = readDiscount(form, amount)
    say(!off, 'off', notMoney(form.off, o.badOff, t.otherMoney))
    say(off === 'unit', 'unit', o.unanswered(o.percentOrMoney(form.off.trim())))
    if (grows(form, amount)) {
      say(!form.capped, 'capped', o.unanswered(o.cap))
      say(form.capped === 'yes' && !amount(form.cap), 'cap', noMoney(form.cap))
    }
    say(!form.products, 'products', o.unanswered(o.products))
    say(form.products === 'some' && form.targets.length === 0, 'targets', o.productsNone)
  }
  if (step === 3) {
    const start = form.begins === 'at' ? instantOf(form.start, zone) : new Date().toISOString()
    const end = form.ends === 'at' ? instantOf(form.end, zone) : undefined
    say(!form.who, 'who', o.unanswered(o.whoGets))
    say(form.who === 'some' && form.rules.length === 0 && !minimumOrderOf(form), 'rules', o.conditionsNone)
    say(Boolean(minimumOrderOf(form)) && !amount(form.least), 'least', noMoney(form.least))
    say(!form.begins, 'begins', o.unanswered(o.begins))
    say(!start, 'start', o.badDay)
    say(!form.ends, 'ends', o.unanswered(o.endsWhen))
    say(form.ends === 'at' && !end, 'end', o.badDay)
    say(!begun && Date.parse(end ?? '') <= Date.now(), 'end', o.endPast)
    say(Boolean(start && end && end <= start), 'end', o.endFirst)
  }
  if (step === 4 && !cards) {
    say(!form.uses, 'uses', o.unanswered(form.kind === 'each' ? o.usesEach : o.usesAll))
    say(form.uses === 'many' && !readCount(form.usesMany), 'usesMany', o.badCount)
    say(form.kind !== 'promotion' && form.inAll.trim() !== '' && !readCount(form.inAll), 'inAll', t.plan.badUses)
    say(!form.person, 'person', o.unanswered(o.person))
    say(form.person === 'some' && !readCount(form.personSome), 'personSome', o.badCount)
    say(!form.budgeted, 'budgeted', o.unanswered(o.budget))
    say(form.budgeted === 'yes' && !readBudget(form, amount), 'budget', noMoney(form.budget))
  }
  if (step === 5) {
    say(form.kind === 'shared' && !form.text.trim(), 'text', o.needsCode)
    say(form.kind === 'shared' && hasBlank(form.text), 'text', o.codeHasBlank)
    say((form.kind === 'each' || cards) && !readCount(form.count), 'count', o.badCodeCount)
    say((form.kind === 'each' || cards) && hasBlank(readPrefix(form.prefix)), 'prefix', o.prefixHasBlank)
  }
  return out
}
