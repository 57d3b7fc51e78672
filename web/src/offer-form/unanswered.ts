import { readBudget, readCount, type Amount, type Form } from './form'

/** The values of unset campaign fields. In a draft they may also mean unanswered. */
const nothing = { who: 'all', begins: 'now', ends: 'never', uses: 'ever', person: 'ever', budgeted: 'no' } as const
const questions = Object.keys(nothing) as (keyof typeof nothing)[]

/** Returns the unanswered or incomplete fields, separated by spaces. */
export function unansweredIn(form: Form, amount: Amount): string {
  const given = {
    who: form.who === 'some' && form.rules.length > 0,
    begins: form.begins === 'at' && form.start.date,
    ends: form.ends === 'at' && form.end.date,
    uses: form.uses === 'once' || (form.uses === 'many' && readCount(form.usesMany)),
    person: form.person === 'some' && readCount(form.personSome),
    budgeted: readBudget(form, amount),
  }
  return questions.filter((q) => !given[q] && form[q] !== nothing[q]).join(' ')
}

/** Clears the unanswered fields, unless they have been set since. */
export const reopened = (form: Form, unanswered: string): Form =>
  ({ ...form, ...Object.fromEntries(questions.filter((q) => unanswered.split(' ').includes(q) && form[q] === nothing[q]).map((q) => [q, ''])) })
