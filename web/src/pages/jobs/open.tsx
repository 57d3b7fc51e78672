import { Button } from '@mantine/core'
import { IconX } from '@tabler/icons-react'
import { useEffect, useRef } from 'react'
import type { Hints } from '../../api/imports'
import type { components } from '../../api/schema'
import { Note } from '../../parts'
import { useSaid } from '../../said'
import { useText } from '../../text'
import { Asks, useReason, useWritten } from './asked'
import { Losing, useNamed } from './losses'
import { answersWith, inOrder, questionsOf, unitOf, usersColumn, withdrawing, type Question } from './questions'

type Report = components['schemas']['ImportReport']
/** The row whose form is open, and the correction with which a question has opened it. */
export type Correcting = { line: number; first?: string } | undefined
export type Shown = { report: Report; hints: Hints; say: (more: Partial<Hints>) => void; correct: (row: Correcting) => void }

/** All that is asked about a file, and what was answered. */
export function Questions({ report, hints, say, correct, busy }: Shown & { busy: boolean }) {
  const { t } = useText()
  const said = useSaid()
  const named = useNamed()
  const all = report.questions ? [] : questionsOf(report, hints)
  const asked = inOrder([...(report.questions ?? []), ...(report.answered ?? []).filter((q) => q.kind !== 'common')], report)
  // An answer builds on the report. One that is given while the last is tried waits for the next report, and goes if its question does.
  const waiting = useRef<{ id: string; letters: string; unit: string | undefined }[]>([])
  const answerNext = () => {
    for (let next = waiting.current.shift(); next; next = waiting.current.shift()) {
      const { id, letters, unit } = next
      const q = asked.find((one) => one.id === id)
      const units = q && q.answer === id + letters && unitOf(q, asked)
      if (units && unit) return say({ answers: answersWith(report, units, unit.slice(units.id.length)) }) // the other answers stay
      if (q) return say({ answers: [...answersWith(report, q, letters), ...(unit ? [unit] : [])] })
    }
  }
  useEffect(() => {
    if (!busy) answerNext()
  })
  const answer = (id: string) => (letters: string, unit?: string) => {
    waiting.current.push({ id, letters, unit })
    if (!busy) answerNext()
  }
  const parts = asked.map((q) => unitOf(q, asked))
  const supposed = asked.find((q) => q.supposes)?.supposes
  const open = all.filter((q) => q.about !== 'file')
  const wrong = all.filter((q) => q.about === 'file')
  const settled = [
    ...(hints.amounts ? [{ what: t.j.l.unit, is: t.j.q.means[hints.amounts], loss: undefined, back: () => say({ amounts: undefined }) }] : []),
    ...(['drop', 'skip'] as const).flatMap((how) => hints[how].filter((column) => !open.some((q) => q.about === 'drop' && q.column === column)).map((column) => (
      { what: column === usersColumn ? t.j.l.users : column, is: column === usersColumn && how === 'drop' ? t.j.later.usersUnknown : t.j.answered[how], loss: report.losses?.find((one) => one.accepted && one.column === column), back: () => say({ answers: [], ...withdrawing(hints, column) }) }
    ))),
  ]
  if (asked.length + all.length + settled.length === 0) return null
  return (
    <section className="questions" aria-label={t.j.questions}>
      {wrong.length > 0 && <Note tone="bad"><b>{wrong.every((q) => q.details.startsWith('the correction ')) ? t.j.l.wrongFix : t.j.mustChange}</b>{wrong.map((q) => <p key={q.details}>{said(q.details)}</p>)}</Note>}
      <ul className="asked">
        {asked.map((q, i) => !parts.includes(q) && <Asks key={q.id} q={q} units={parts[i]} answer={answer(q.id)} />)}
        {open.map((q) => (q.about === 'drop' ? <Losing key={`drop ${q.column}`} column={q.column} details={q.details} report={report} hints={hints} say={say} correct={correct} /> : <Unit key={q.about} q={q} say={say} />))}
        {settled.map(({ what, is, loss, back }) => (
          <li key={`${what} ${is}`}>
            <div>{what}<span className="sub">{is}</span>{loss && <span className="sub mono loses">{named(loss)}</span>}</div>
            <Button variant="subtle" leftSection={<IconX size={14} aria-hidden="true" />} aria-label={t.j.takeBack(what)} onClick={back}>{t.j.l.askAgain}</Button>
          </li>
        ))}
      </ul>
      {!supposed && asked.filter((q) => !q.answer).length > 1 && asked.some((q) => q.answers.some((a) => a.spendable)) && <p className="sub pad">{t.j.l.sumsSoFar}</p>}
    </section>
  )
}

/** A unit that was only supposed. */
function Unit({ q, say }: Pick<Shown, 'say'> & { q: Extract<Question, { about: 'amounts' }> }) {
  const { t } = useText()
  const reason = useReason()
  const written = useWritten()
  return (
    <li data-open>
      <div><b>{t.j.howMoney}</b><span className="sub">{reason(q.details)}</span></div>
      <div className="acts" role="group" aria-label={t.j.howMoney}>{q.answers.map((a) => <Button key={a.value} variant="default" onClick={() => say({ amounts: a.value })}>{written(a.means)}</Button>)}</div>
    </li>
  )
}
