import { readBudget, readCount, type Amount, type Form } from './form'

/** What a campaign says where it has nothing. A draft says the same of a question that is still open, and that must not pass for an answer. */
const nothing = { who: 'all', begins: 'now', ends: 'never', uses: 'ever', person: 'ever', budgeted: 'no' } as const
const questions = Object.keys(nothing) as (keyof typeof nothing)[]

/** The questions that have no answer, or half a one, with blanks between them. */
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

/** The form of a draft with these questions open again, unless somebody has given the draft an answer since. */
export const reopened = (form: Form, unanswered: string): Form =>
  ({ ...form, ...Object.fromEntries(questions.filter((q) => unanswered.split(' ').includes(q) && form[q] === nothing[q]).map((q) => [q, ''])) })
