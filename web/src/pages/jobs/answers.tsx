import { Button } from '@mantine/core'
import { useMutation, useQuery } from '@tanstack/react-query'
import { useState } from 'react'
import * as imports from '../../api/imports'
import type { components } from '../../api/schema'
import { useFormat } from '../../format'
import { moneyFormat } from '../../formats'
import { List } from '../../list'
import { Failed, Section } from '../../parts'
import { useServerMessage } from '../../server-message'
import { useText } from '../../text'
import { questionOf, usersColumn } from './questions'

type Question = components['schemas']['ImportQuestion']

/** Localizes report amounts such as "12.50 EUR". */
export function useReportAmount() {
  const { locale } = useText()
  return (amount: string | undefined) => {
    const [, digits, currency] = /^(-?\d+(?:\.\d+)?) ([A-Z]{3})$/.exec(amount ?? '') ?? []
    return digits && currency ? moneyFormat(locale, currency).format(digits as Intl.StringNumericLiteral) : (amount ?? '')
  }
}

/** Localizes the server's parsing notes. Unpayable amounts are left unchanged. */
export function useHint() {
  const { t, locale } = useText()
  const { currency: own } = useFormat()
  const serverMessage = useServerMessage()
  const written = useReportAmount()
  const amount = (all: string, decimals: string, currency: string) => (moneyFormat(locale, currency).resolvedOptions().maximumFractionDigits === decimals.length ? written(all) : all)
  return (text: string) => {
    const [, zone] = /^dates without a time cover the whole day in (\S+)$/.exec(text) ?? []
    if (zone) return t.j.l.wholeDay(zone)
    const [, is, currency = ''] = /^money: 1250 is ([\d.]+) ([A-Z]{3})$/.exec(text) ?? []
    const label = !is ? serverMessage(text.replace(/(?<=follows a validation rule: .*\b(?:from|up to) \d+\.\d+)\b(?! [A-Z]{3})/g, ` ${own}`)) : Number(is) === 1250 ? t.j.l.asWritten(currency) : t.j.l.inSmallest(`${is} ${currency}`)
    return label.replace(/\b\d+\.(\d+) ([A-Z]{3})\b/g, amount)
  }
}

/** Localizes a rejection reason and removes CLI hints. */
export function useReason() {
  const { t } = useText()
  const serverMessage = useServerMessage()
  return (text: string | undefined) => {
    if (text?.endsWith('source_id is required')) return t.j.later.noNumber
    const q = questionOf(text ?? '')
    return q.about === 'drop' && q.column === usersColumn ? `${t.j.l.users}.` : serverMessage(q.details)
  }
}

export function Unanswered({ questions }: { questions: Question[] }) {
  const { t } = useText()
  const columns = (q: Question) => q.column ?? [...new Set(q.answers.flatMap((a) => a.column ?? []))].join(', ')
  return (
    <Section title={t.j.q.open}>
      <ul className="plain-list">
        {questions.map((q) => <li key={q.id}>{t.j.mapping.settings[`@${q.kind}`] ?? t.j.mapping.meaningOf(columns(q))}{q.rows && <span className="sub">{t.j.l.concerns(q.rows)}</span>}</li>)}
      </ul>
      <p className="dim pad">{t.j.q.openHelp}</p>
    </Section>
  )
}

/** Lists the project's saved import answers, each of which can be reset. */
export function SavedAnswers() {
  const { t } = useText()
  const field = (means: string) => t.j.mapping.meanings[means] ?? t.j.q.means[means] ?? means
  const [cursor, setCursor] = useState('')
  const list = useQuery(imports.savedAnswers(cursor))
  const forget = useMutation(imports.forget)
  if (!list.data?.data.length && !cursor && !list.error) return null
  return (
    <Section title={t.j.q.kept} aside={t.j.q.keptHelp}>
      {forget.error && <Failed error={forget.error} />}
      <List query={list} items={list.data?.data} empty={null} paging={{ cursor, go: setCursor }}>
        <ul className="asked">
          {list.data?.data.map((a) => (
            <li key={a.id}>
              <div>{a.column || (a.kind === 'twice' ? t.j.l.twice : a.kind === 'limit' ? t.j.l.limit : '')}<span className="sub">{a.kind === 'mapping' ? a.works?.join(', ') : a.kind === 'kind' ? `${a.works?.join(', ')}: ${t.j.l.kinds[a.means]}` : ['balance', 'twice', 'limit', 'gives', 'limited', 'zero', 'minus'].includes(a.kind) ? t.j.l.gaps[a.means]?.[0] : a.means !== 'values' ? field(a.means) : a.works ? t.j.q.works(a.works.map((v) => v || t.j.q.empty).join(', ')) : t.j.q.means['none']}</span></div>
              <Button variant="subtle" aria-label={t.j.q.forgetOf(a.column)} onClick={() => forget.mutate(a.id ?? '')}>{t.j.q.forget}</Button>
            </li>
          ))}
        </ul>
      </List>
    </Section>
  )
}
