import { Button, Checkbox, NativeSelect } from '@mantine/core'
import { useMutation, useQuery } from '@tanstack/react-query'
import { useState } from 'react'
import * as imports from '../../api/imports'
import type { components } from '../../api/schema'
import { dayInWords } from '../../days'
import { useFormat } from '../../format'
import { moneyFormat } from '../../formats'
import { Failed, Section } from '../../parts'
import { useSaid } from '../../said'
import { useText } from '../../text'
import { isUsedOf, onlyColumn, questionOf, usersColumn, waysOf, type Choice } from './questions'

type Question = components['schemas']['ImportQuestion']

/** Amounts of a report, which are written like 12.50 EUR, as the viewer reads money. */
export function useWritten() {
  const { locale } = useText()
  return (amount: string | undefined) => {
    const [, digits, currency] = /^(-?\d+(?:\.\d+)?) ([A-Z]{3})$/.exec(amount ?? '') ?? []
    return digits && currency ? moneyFormat(locale, currency).format(digits as Intl.StringNumericLiteral) : (amount ?? '')
  }
}

/** What the server says of how it has read a file, with its amounts as the viewer reads money. Those that nobody can pay stay as they are. */
export function useHint() {
  const { t, locale } = useText()
  const { currency: own } = useFormat()
  const said = useSaid()
  const written = useWritten()
  const amount = (all: string, decimals: string, currency: string) => (moneyFormat(locale, currency).resolvedOptions().maximumFractionDigits === decimals.length ? written(all) : all)
  return (text: string) => {
    const [, zone] = /^dates without a time cover the whole day in (\S+)$/.exec(text) ?? []
    if (zone) return t.j.l.wholeDay(zone)
    const [, is, currency = ''] = /^money: 1250 is ([\d.]+) ([A-Z]{3})$/.exec(text) ?? []
    const told = !is ? said(text.replace(/(?<=follows a validation rule: .*\b(?:from|up to) \d+\.\d+)\b(?! [A-Z]{3})/g, ` ${own}`)) : Number(is) === 1250 ? t.j.l.asWritten(currency) : t.j.l.inSmallest(`${is} ${currency}`)
    return told.replace(/\b\d+\.(\d+) ([A-Z]{3})\b/g, amount)
  }
}

/** Why a row is left out, in the viewer's language and without the words of the command line. */
export function useReason() {
  const { t } = useText()
  const said = useSaid()
  return (text: string | undefined) => {
    if (text?.endsWith('source_id is required')) return t.j.later.noNumber
    const q = questionOf(text ?? '')
    return q.about === 'drop' && q.column === usersColumn ? `${t.j.l.users}.` : said(q.details)
  }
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
    const only = onlyColumn(q)
    const cell = q.values?.[0]?.value ?? '…'
    const works = q.answers.some((a) => a.spendable ?? a.money) ? w.mayPay : w.redeemed
    const ofRows = (q.kind !== 'state' || q.answers.some((a) => ['spent', 'collections', 'voucher_type'].includes(a.means)) ? w.says : works)(column)
    return {
      column: which === 'code' ? w.code : `${field(which)}?`, worth: only?.samples?.[0] ? w.whatIs(only.samples[0], only.column ?? '') : w.worth, limited: t.j.l.limited(column), common: w.common, amounts: w.howMuch(cell, column), dates: w.whichDay(cell, column), secret: w.secret(column),
      state: ofRows, filled: ofRows, person: w.redeemed(column), day: w.what(column), number: w.what(column), limit: q.rows ? t.j.l.limit : w.limit(column),
      type: w.what(column), remarks: w.remarks(column), balance: t.j.l.balance(column), twice: t.j.l.twice, zero: t.j.l.zero(column), minus: t.j.q.minus(column), gives: t.j.l.gives(column), kind: t.j.l.kind(column, q.answers[0]?.value ?? ''),
    }[q.kind]
  }
  const note = (q: Question) => {
    const offers = (means: string) => q.answers.some((a) => a.means === means)
    if (q.kind === 'common' || q.kind === 'remarks') return w.notes[q.kind]
    if (offers('expiration_date')) return w.notes.end
    if (q.kind === 'day' || q.kind === 'number' || q.kind === 'type') return field('note')
    if (q.answers.some((a) => a.means === 'values' && !a.rows)) return w.notes.status
    return offers('applicable_to') ? w.notes.everything : w.notes.all
  }
  const label = (q: Question, a: Choice) => {
    if (q.kind === 'kind') return t.j.l.kinds[a.means] ?? a.text
    if (q.rows) return t.j.l.gaps[a.means]?.[0] ?? a.text
    if (q.kind === 'amounts') return written(a.value)
    if (q.kind === 'dates') return dayInWords(a.value ?? '', locale) || (a.value ?? '')
    if (a.means === 'note' && q.kind !== 'secret') return note(q)
    if (q.kind === 'remarks' && a.means === 'empty') return w.lookAt
    if (isUsedOf(a)) return t.j.l.usedOf(a.samples?.[0] ?? '')
    if (a.unit) return w.onCard(written(a.unit.value))
    if (onlyColumn(q)) return w.worths[a.means] ?? field(a.means)
    if (q.kind === 'secret') return w.pins[a.means]?.[0] ?? field(a.means)
    if (a.means === 'nothing') return field('nothing')
    if (a.column && !q.column) return `${a.column}${a.samples ? ` (${a.samples.join(', ')})` : ''}${q.kind === 'worth' ? `: ${field(a.means)}` : ''}`
    if (!['values', 'filled', 'empty'].includes(a.means)) return field(a.means)
    if (!a.rows) return field('none')
    return a.means !== 'values' ? field(a.means) : !a.value ? field('empty') : w.onlyWith(a.rows, a.value)
  }
  const concerns = (q: Question, a: Choice) => {
    if (q.kind === 'secret') return w.pins[a.means]?.[1]
    if (q.rows) return q.kind === 'kind' ? undefined : t.j.l.gaps[a.means]?.[1]
    if (q.kind === 'state' && a.means === 'values' && a.value) return a.spendable ? undefined : written(a.money)
    return a.rows && `${w.cards(a.rows)}${a.money && !a.spendable ? `, ${written(a.money)}` : ''}${q.kind === 'state' ? '' : `. ${w.others}`}`
  }
  const money = (q: Question, { means, spendable: [one, other] = [] }: Choice) => {
    const none = q.kind === 'kind' ? '' : q.kind === 'worth' && means !== 'gift_balance' ? w.oweNothing : w.payNothing
    return one && (other ? w.payEither(written(one), written(other)) : /[1-9]/.test(one) ? (q.kind === 'worth' || q.kind === 'state' ? w.inAll : w.pay)(written(one)) : none)
  }
  /** Who lets all cards pay lets those of the rarer of two states pay, too. */
  const risk = (q: Question, a: Choice) => {
    const states = q.answers.filter((one) => one.means === 'values' && one.value && one.spendable?.length === 1).toSorted((x, y) => (x.rows ?? 0) - (y.rows ?? 0))
    const sum = states[0]?.spendable?.[0] ?? ''
    return q.kind === 'state' && a.means === 'note' && states.length === 2 && /[1-9]/.test(sum) && w.ofItWith(written(sum), states[0]?.value ?? '')
  }
  const follows = (q: Question, a: Choice) => [concerns(q, a), money(q, a), risk(q, a)].flatMap((text) => text || [])
  const seen = (q: Question) => q.kind === 'amounts' || q.kind === 'dates'
    ? `${q.column}: ${q.values?.[0]?.value ?? ''}`
    : (q.values ?? []).map((v) => `${v.code ? `${v.code}: ` : ''}${v.value || w.empty} (${f.count(v.rows)}${v.new ? `, ${w.fresh}` : ''})`).join(' · ')
  return { title, label, follows, seen, field }
}

/** How many cells show what a question is about. A state shows all of its values. */
const cellsMax = 4

/** One question, with that about the unit of money if it is a part of it. Nothing is chosen beforehand; an answer that was given can be changed. */
export function Asks({ q, units, answer }: { q: Question; units: Question | undefined; answer: (letters: string, unit?: string) => void }) {
  const { t } = useText()
  const { title, label, follows, field } = useWorded()
  const written = useWritten()
  const given = q.answer?.slice(q.id.length) ?? ''
  const several = q.answers.filter((a) => a.several)
  const ticks = several.length > 2 || q.kind === 'common' ? several : []
  const only = onlyColumn(q)
  const values = (q.kind === 'state' ? q.values?.toSorted((a, b) => b.rows - a.rows) : q.values?.slice(0, cellsMax)) ?? only?.samples?.map((value) => ({ value, rows: 1 })) ?? []
  const column = q.column ?? only?.column
  const rare = q.answers.filter((a) => q.kind === 'secret' && a.means === 'note' && !given.includes(a.id)) // everybody would read it
  const more = [...rare.map((a) => ({ value: a.id, label: `${label(q, a)}. ${follows(q, a).join(' ')}` })), ...(q.more ?? []).map((a) => ({ value: a.id, label: field(a.means === 'holder_source_id' ? 'whose' : a.means) }))]
  const nothing = only && q.answers.find((a) => a.means === 'nothing' && !given.includes(a.id))
  return (
    <li className={column || values.length > 0 ? 'asks' : 'asks whole'} data-open={!(units ?? q).answer}>
      {(column || values.length > 0) && <Cells q={q} column={column} values={values} />}
      <div role="group" aria-label={title(q)}>
        <b>{title(q)}</b>
        {q.rows && <span className="sub">{t.j.l.concerns(q.rows)}</span>}
        {only && <span className="sub">{units && !units.answer ? t.j.q.andUnit : t.j.q.worthHelp}</span>}
        {ticks.length > 0 && q.kind === 'state' && <span className="sub">{t.j.q.others}</span>}
        {q.supposes && !only && q.kind !== 'secret' && <span className="sub">{t.j.q.supposes(written(q.supposes))}</span>}
        {q.kind === 'secret' && <span className="sub">{q.digits ? t.j.q.secretDigits(q.digits) : t.j.q.secretHelp}</span>}
        {q.remembered && <span className="sub">{t.j.q.before}</span>}
        {ticks.length > 0 && <Ticks key={given} label={title(q)} given={given} answer={answer} ticks={ticks.map((a) => ({ value: a.id, label: [label(q, a), follows(q, a).join('. ')].filter(Boolean).join(': ') }))} />}
        <div className="ways">
          {waysOf(q, units).filter((a) => !ticks.includes(a) && !rare.includes(a) && a !== nothing).map((a) => (
            <button key={a.unit?.answer.endsWith('b') ? `${a.id} in cents` : a.id} type="button" className="way" aria-pressed={given.includes(a.id) && (!units || a.unit?.answer === units.answer)} onClick={() => answer(a.id, a.unit?.answer)}>{label(q, a)} {[...(q.kind === 'state' && a.rows ? [t.j.q.others] : []), ...follows(q, a)].map((text) => <span key={text} className="sub">{text} </span>)}</button>
          ))}
        </div>
        {nothing && <Button className="else" variant="subtle" size="compact-sm" onClick={() => answer(nothing.id)}>{t.j.q.more}</Button>}
        {more.length > 0 && <Other key={`other ${given}`} meanings={more} answer={answer} />}
      </div>
    </li>
  )
}

type Option = { value: string; label: string }

/** Answers of which several can be given. */
function Ticks({ label, ticks, given, answer }: { label: string; ticks: Option[]; given: string; answer: (letters: string) => void }) {
  const { t } = useText()
  const [ticked, setTicked] = useState(ticks.map((a) => a.value).filter((id) => given.includes(id)))
  return (
    <>
      <Checkbox.Group value={ticked} onChange={setTicked} aria-label={label}>{ticks.map((a) => <Checkbox key={a.value} my={8} {...a} />)}</Checkbox.Group>
      <Button variant="default" disabled={ticked.length === 0} onClick={() => answer(ticked.toSorted().join(''))}>{t.j.q.ticked}</Button>
    </>
  )
}

/** The meanings that the rule has not guessed. Arrow keys go through them without answering. */
function Other({ meanings, answer }: { meanings: Option[]; answer: (letters: string) => void }) {
  const { t } = useText()
  const [chosen, setChosen] = useState<string>()
  if (chosen === undefined) return <Button className="else" variant="subtle" size="compact-sm" onClick={() => setChosen('')}>{t.j.q.more}</Button>
  return (
    <form className="other" onSubmit={(e) => { e.preventDefault(); answer(chosen) }}>
      <NativeSelect autoFocus aria-label={t.j.q.more} value={chosen} onChange={(e) => setChosen(e.currentTarget.value)} data={[{ value: '', label: `${t.j.q.more}…` }, ...meanings]} />
      {chosen && <Button type="submit" variant="default">{t.j.l.apply}</Button>}
    </form>
  )
}

/** A piece of the column that a question is about, or the rows that it concerns. */
function Cells({ q, column, values }: { q: Question; column: string | undefined; values: NonNullable<Question['values']> }) {
  const { t } = useText()
  const written = useWritten()
  return (
    <dl className="cells">
      <dt className="mono">{q.rows ? t.code : column}</dt>
      {values.length === 0 && <dd className="dim" aria-hidden="true">••••</dd>}
      {values.map((v) => (
        <dd key={`${v.line} ${v.value}`}>
          {q.rows ? <span className="mono">{v.code}</span> : <span className={v.value ? 'mono' : 'dim'}>{v.value || t.j.q.empty}</span>}
          <span className="dim">{q.kind === 'twice' ? [v.line && t.j.l.line(v.line), written(v.value)].filter(Boolean).join(': ') : q.rows ? written(v.value) : `${v.rows > 1 ? t.j.rows(v.rows) : ''}${v.new ? ` ${t.j.q.fresh}` : ''}`}</span>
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
            <div>{a.column || (a.kind === 'twice' ? t.j.l.twice : a.kind === 'limit' ? t.j.l.limit : '')}<span className="sub">{a.kind === 'kind' ? `${a.works?.join(', ')}: ${t.j.l.kinds[a.means]}` : ['balance', 'twice', 'limit', 'gives', 'limited', 'zero', 'minus'].includes(a.kind) ? t.j.l.gaps[a.means]?.[0] : a.means !== 'values' ? field(a.means) : a.works ? t.j.q.works(a.works.map((v) => v || t.j.q.empty).join(', ')) : field('none')}</span></div>
            <Button variant="subtle" aria-label={t.j.q.forgetOf(a.column)} onClick={() => forget.mutate(a.id ?? '')}>{t.j.q.forget}</Button>
          </li>
        ))}
      </ul>
    </Section>
  )
}
