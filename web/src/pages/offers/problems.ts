import type { Formats } from '../../formats'
import type { Text } from '../../text/en'
import { instantOf } from '../../zone'
import { canBeCapped, canRepeatPerSpent, hasFixedValue, minimumOrderOf, readBudget, readCount, readDiscount, readPrefix, type Form } from '../../offer-form/form'
import { hasDiscountValue, hasScope, isProgram, readPercent, setsPrice, type CurrencyAmount } from '../../offer-form/offer-types'

export type Problems = Partial<Record<keyof Form, string>>
export type StepProps = { form: Form; wrong: Problems; set: (changes: Partial<Form>) => void }

/** In a sentence, a code seems to end at its first space. */
export const hasBlank = (code: string) => /\s/.test(code.trim())

const countFields = [
  { offer: 'buyGet', required: ['buyQuantity', 'getQuantity'], optional: [] },
  { offer: 'gift', required: ['getQuantity'], optional: [] },
  { offer: 'flash', required: ['units'], optional: ['unitsPerCustomer'] },
  { offer: 'subscription', required: ['months'], optional: ['subscribers'] },
  { offer: 'loyalty', required: ['points', 'rewardPoints'], optional: [] },
] as const

/** Missing or unreadable quantities and products. The server validates the resulting offer. */
export function offerProblems(form: Form, { wizard: w }: Text): Problems {
  const out: Problems = {}
  const { offer } = form
  const counts = countFields.find((one) => one.offer === offer)
  for (const field of counts?.required ?? []) if (!readCount(form[field])) out[field] = w.badQuantity
  for (const field of counts?.optional ?? []) if (form[field].trim() && !readCount(form[field])) out[field] = w.badQuantity
  if ((offer === 'buyGet' || offer === 'flash') && form.targets.length === 0) out.targets = w.needsProducts
  if (offer === 'buyGet' && form.getFrom === 'other' && form.getTargets.length === 0) out.getTargets = w.needsProducts
  if (offer === 'buyGet' && !readPercent(form.getPercent)) out.getPercent = w.badPercent
  if (offer === 'gift' && !form.gift) out.gift = w.needsGift
  if (offer === 'bundle' && form.bundle.some((row) => !readCount(row.quantity) || row.targets.length === 0)) out.bundle = w.needsProducts
  return out
}

/** Validates a step by field. An empty field never means "all". Only a started campaign may end in the past. */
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
  const incomplete = (rows: CurrencyAmount[]) => rows.some((row) => !amount(row.amount, row.currency))
  if (step === 2) {
    Object.assign(out, offerProblems(form, t))
    say(setsPrice(form) && !amount(form.price), 'price', noMoney(form.price))
    say(isProgram(form.offer) && !amount(form.reward), 'reward', noMoney(form.reward))
    say(hasFixedValue(form, amount) && incomplete(form.values), 'values', o.badMoney)
  }
  if (step === 2 && hasDiscountValue(form)) {
    const off = readDiscount(form, amount)
    say(!off, 'off', notMoney(form.off, o.badOff, t.otherMoney))
    say(off === 'unit', 'unit', o.unanswered(o.percentOrMoney(form.off.trim())))
  }
  if (step === 2 && hasScope(form)) {
    if (canBeCapped(form, amount)) {
      say(!form.capped, 'capped', o.unanswered(o.cap))
      say(form.capped === 'yes' && !amount(form.cap), 'cap', noMoney(form.cap))
    }
    say(canRepeatPerSpent(form, amount) && form.perSpent.trim() !== '' && !amount(form.perSpent), 'perSpent', noMoney(form.perSpent))
    say(!form.products, 'products', o.unanswered(o.products))
    say(form.products === 'some' && form.targets.length === 0, 'targets', o.productsNone)
  }
  if (step === 3) {
    const start = form.begins === 'at' ? instantOf(form.start, zone) : new Date().toISOString()
    const end = form.ends === 'at' ? instantOf(form.end, zone) : undefined
    say(!form.who, 'who', o.unanswered(o.whoGets))
    say(form.who === 'some' && form.rules.length === 0 && !minimumOrderOf(form), 'rules', o.conditionsNone)
    say(Boolean(minimumOrderOf(form)) && !amount(form.least), 'least', noMoney(form.least))
    say(form.who === 'some' && form.minimums.length > 0 && !minimumOrderOf(form), 'least', o.needsAmount)
    say(form.who === 'some' && incomplete(form.minimums), 'minimums', o.badMoney)
    say(!form.begins, 'begins', o.unanswered(o.begins))
    say(!start, 'start', o.badDay)
    say(!form.ends, 'ends', o.unanswered(o.endsWhen))
    say(form.ends === 'at' && !end, 'end', o.badDay)
    say(!begun && Date.parse(end ?? '') <= Date.now(), 'end', o.endPast)
    say(Boolean(start && end && end <= start), 'end', o.endFirst)

    if (form.signUps === 'until') {
      const deadline = Date.parse(instantOf(form.joinBy, zone) ?? '')
      say(Number.isNaN(deadline), 'joinBy', o.badDay)
      say(!begun && deadline <= Math.max(Date.now(), Date.parse(start ?? '')), 'joinBy', t.wizard.joinByEarly)
    }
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
