import { Button, Checkbox, NativeSelect } from '@mantine/core'
import { useMutation, useQuery } from '@tanstack/react-query'
import { useState } from 'react'
import * as imports from '../../api/imports'
import type { components } from '../../api/schema'
import { useFormat } from '../../format'
import { moneyFormat } from '../../formats'
import { Failed, Section } from '../../parts'
import { useText } from '../../text'

type Question = components['schemas']['ImportQuestion']
type Choice = components['schemas']['ImportChoice']

/** Amounts of a report, which are written like 12.50 EUR, as the viewer reads money. */
export function useWritten() {
  const { locale } = useText()
  return (amount: string | undefined) => {
    const [, digits, currency] = /^(-?\d+(?:\.\d+)?) ([A-Z]{3})$/.exec(amount ?? '') ?? []
    return digits && currency ? moneyFormat(locale, currency).format(digits as Intl.StringNumericLiteral) : (amount ?? '')
  }
}

/** A day in words, where its numbers are what is asked about. */
function dayInWords(locale: string, date: string) {
  const at = new Date(`${date}T12:00:00Z`)
  return Number.isNaN(at.getTime()) ? date : new Intl.DateTimeFormat(locale, { timeZone: 'UTC', day: 'numeric', month: 'long', year: 'numeric' }).format(at)
}

/** A question and its answers in the viewer's language. */
function useWorded() {
  const { t, locale } = useText()
  const f = useFormat()
  const written = useWritten()
  const w = t.j.q
  const field = (means: string) => w.means[means.startsWith('holder_') ? 'holder' : means] ?? means
  const title = (q: Question) => {
    const column = q.column ?? ''
    const which = q.answers[0]?.means ?? ''
    return {
      column: which === 'code' ? w.code : `${field(which)}?`, worth: w.worth, common: w.common, amounts: t.j.howMoney, dates: t.j.howDates, secret: w.secret(column),
      state: w.redeemed(column), filled: w.redeemed(column), person: w.redeemed(column), day: w.what(column), number: w.what(column), limit: q.rows ? t.j.l.limit : w.limit(column),
      type: w.what(column), remarks: w.remarks(column), balance: t.j.l.balance(column), twice: t.j.l.twice, zero: t.j.l.zero(column), gives: t.j.l.gives(column), kind: t.j.l.kind(column, q.answers[0]?.value ?? ''),
    }[q.kind]
  }
  const note = (q: Question) => {
    const offers = (means: string) => q.answers.some((a) => a.means === means)
    if (q.kind === 'common' || q.kind === 'remarks') return w.notes[q.kind]
    if (offers('expiration_date')) return w.notes.end
    if (q.kind === 'day' || q.kind === 'number' || q.kind === 'secret' || q.kind === 'type') return field('note')
    if (q.answers.some((a) => a.means === 'values' && !a.rows)) return w.notes.status
    return offers('applicable_to') ? w.notes.everything : w.notes.all
  }
  const label = (q: Question, a: Choice) => {
    if (q.kind === 'kind') return t.j.l.kinds[a.means] ?? a.text
    if (q.rows) return t.j.l.gaps[a.means]?.[0] ?? a.text
    if (q.kind === 'amounts') return written(a.value)
    if (q.kind === 'dates') return dayInWords(locale, a.value ?? '')
    if (a.means === 'note') return note(q)
    if (q.kind === 'remarks' && a.means === 'empty') return w.lookAt
    if (a.means === 'nothing') return field(q.kind === 'secret' ? 'secret' : 'nothing')
    if (a.column && !q.column) return `${a.column}${a.samples ? ` (${a.samples.join(', ')})` : ''}${q.kind === 'worth' ? `: ${field(a.means)}` : ''}`
    if (!['values', 'filled', 'empty'].includes(a.means)) return field(a.means)
    if (!a.rows) return field('none')
    return a.means === 'values' ? a.value || w.empty : field(a.means)
  }
  const follows = (q: Question, a: Choice) => (q.kind === 'kind' ? undefined : q.rows ? t.j.l.gaps[a.means]?.[1] : a.rows ? `${w.cards(a.rows)}${a.money ? `, ${written(a.money)}` : ''}${q.kind === 'state' ? '' : `. ${w.others}`}` : undefined)
  const seen = (q: Question) => q.kind === 'amounts' || q.kind === 'dates'
    ? `${q.column}: ${q.values?.[0]?.value ?? ''}`
    : (q.values ?? []).map((v) => `${v.code ? `${v.code}: ` : ''}${v.value || w.empty} (${f.count(v.rows)}${v.new ? `, ${w.fresh}` : ''})`).join(' · ')
  return { title, label, follows, seen, field }
}

/** How many cells show what a question is about. A state shows all of its values. */
const cellsMax = 4

/** One question. Nothing is chosen beforehand; an answer that was given can be changed. */
export function Asks({ q, answer }: { q: Question; answer: (letters: string) => void }) {
  const { t } = useText()
  const { title, label, follows, field } = useWorded()
  const given = q.answer?.slice(q.id.length) ?? ''
  const several = q.answers.filter((a) => a.several)
  const ticks = several.length > 2 || q.kind === 'common' ? several : []
  const [ticked, setTicked] = useState(ticks.map((a) => a.id).filter((id) => given.includes(id)))
  const values = q.values?.slice(0, q.kind === 'state' ? undefined : cellsMax) ?? []
  return (
    <li className="asks">
      <div>{values.length > 0 && <Cells q={q} values={values} />}</div>
      <div role="group" aria-label={title(q)}>
        <b>{title(q)}</b>
        {q.rows && <span className="sub">{t.j.l.concerns(q.rows)}</span>}
        {q.kind === 'state' && <span className="sub">{t.j.q.others}</span>}
        {q.remembered && <span className="sub">{t.j.q.before}</span>}
        {ticks.length > 0 && <Checkbox.Group value={ticked} onChange={setTicked} aria-label={title(q)}>{ticks.map((a) => <Checkbox key={a.id} my={8} value={a.id} label={[label(q, a), follows(q, a)].filter(Boolean).join(': ')} />)}</Checkbox.Group>}
        {ticks.length > 0 && <Button variant="default" disabled={ticked.length === 0} onClick={() => answer(ticked.toSorted().join(''))}>{t.j.q.ticked}</Button>}
        <div className="ways">
          {q.answers.filter((a) => !ticks.includes(a)).map((a) => (
            <button key={a.id} type="button" className="way" aria-pressed={given.includes(a.id)} onClick={() => answer(a.id)}>{label(q, a)} <span className="sub">{follows(q, a)}</span></button>
          ))}
        </div>
        {q.more && <Other meanings={q.more.map((a) => ({ value: a.id, label: field(a.means) }))} answer={answer} />}
      </div>
    </li>
  )
}

/** The meanings that the rule has not guessed. Arrow keys go through them without answering. */
function Other({ meanings, answer }: { meanings: { value: string; label: string }[]; answer: (letters: string) => void }) {
  const { t } = useText()
  const [chosen, setChosen] = useState('')
  return (
    <form className="other" onSubmit={(e) => { e.preventDefault(); answer(chosen) }}>
      <NativeSelect label={t.j.q.more} value={chosen} onChange={(e) => setChosen(e.currentTarget.value)} data={[{ value: '', label: t.j.q.choose }, ...meanings]} />
      {chosen && <Button type="submit" variant="default">{t.j.l.apply}</Button>}
    </form>
  )
}

/** A piece of the column that a question is about, or the rows that it concerns. */
function Cells({ q, values }: { q: Question; values: NonNullable<Question['values']> }) {
  const { t } = useText()
  const f = useFormat()
  const written = useWritten()
  return (
    <dl className="cells">
      <dt className="mono">{q.rows ? t.code : q.column}</dt>
      {values.map((v) => (
        <dd key={`${v.line} ${v.value}`}>
          {q.rows ? <span className="mono">{v.code}</span> : <span className={v.value ? 'mono' : 'dim'}>{v.value || t.j.q.empty}</span>}
          <span className="dim">{q.rows ? written(v.value) : `${v.rows > 1 ? `${f.count(v.rows)} ×` : ''}${v.new ? ` ${t.j.q.fresh}` : ''}`}</span>
        </dd>
      ))}
    </dl>
  )
}

/** What nobody had answered about the file of a job. */
export function Unanswered({ questions }: { questions: Question[] }) {
  const { t } = useText()
  const { title, seen } = useWorded()
  return (
    <Section title={t.j.q.open}>
      <ul className="plain-list">
        {questions.map((q) => <li key={q.id}>{title(q)}<span className="sub">{q.rows ? t.j.l.concerns(q.rows) : q.column ? seen(q) : [...new Set(q.answers.flatMap((a) => a.column ?? []))].join(', ')}</span></li>)}
      </ul>
      <p className="dim pad">{t.j.q.openHelp}</p>
    </Section>
  )
}

/** What the project remembers, each with the way to be asked again. */
export function Remembered() {
  const { t } = useText()
  const { field } = useWorded()
  const all = useQuery(imports.remembered)
  const forget = useMutation(imports.forget)
  if (all.error) return <Failed error={all.error} again={() => void all.refetch()} />
  if (!all.data?.length) return null
  return (
    <Section title={t.j.q.kept} aside={t.j.q.keptHelp}>
      {forget.error && <Failed error={forget.error} />}
      <ul className="asked">
        {all.data.map((a) => (
          <li key={a.id}>
            <div>{a.column || (a.kind === 'twice' ? t.j.l.twice : a.kind === 'limit' ? t.j.l.limit : '')}<span className="sub">{a.kind === 'kind' ? `${a.works?.join(', ')}: ${t.j.l.kinds[a.means]}` : ['balance', 'twice', 'limit', 'gives', 'zero'].includes(a.kind) ? t.j.l.gaps[a.means]?.[0] : a.means !== 'values' ? field(a.means) : a.works ? t.j.q.works(a.works.map((v) => v || t.j.q.empty).join(', ')) : field('none')}</span></div>
            <Button variant="subtle" aria-label={t.j.q.forgetOf(a.column)} onClick={() => forget.mutate(a.id ?? '')}>{t.j.q.forget}</Button>
          </li>
        ))}
      </ul>
    </Section>
  )
}
