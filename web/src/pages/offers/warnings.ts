import { dayOf, isDay } from '../../days'
import { useFormat } from '../../format'
import { useText } from '../../text'
import { maxDiscountOf, readBudget, readPrefix, type Form } from '../../offer-form/form'

/** Returns warnings for valid but unusual input, shown at the field and before launch. */
export function useFormWarnings(form: Form) {
  const { t } = useText()
  const f = useFormat()
  const [budget, most] = [readBudget(form, f.amount), maxDiscountOf(form, f.amount)]
  const letters = form.kind === 'shared' ? form.text : form.kind === 'promotion' ? '' : readPrefix(form.prefix)
  const rare = /[^\s!-~]/u.exec(letters)?.[0]
  return {
    start: form.begins === 'at' && isDay(form.start.date) && form.start.date < dayOf(Date.now(), f.zone) ? t.plan.startPast : '',
    budget: form.kind !== 'cards' && budget && most && budget < most ? t.plan.budgetBelowUse(f.money(most), f.money(budget)) : '',
    letters: rare ? t.plan.rareLetter(rare) : '',
  }
}
