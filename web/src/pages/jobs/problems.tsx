import { Button } from '@mantine/core'
import { IconX } from '@tabler/icons-react'
import { Note } from '../../parts'
import { useServerMessage } from '../../server-message'
import { useText } from '../../text'
import { LossDecision, useNamed } from './losses'
import { openRows, questionsOf, usersColumn, withdrawing } from './questions'
import type { ReportProps } from './props'

/** Errors in a file, and decisions about conditions that cannot be imported. */
export function Problems({ report, hints, say, correct }: ReportProps) {
  const { t } = useText()
  const serverMessage = useServerMessage()
  const named = useNamed()
  const all = openRows(report).length > 0 ? [] : questionsOf(report, hints)
  const open = all.filter((q) => q.about === 'drop')
  const errors = report.mapping_errors ?? all.filter((q) => q.about !== 'drop').map((q) => q.details)
  const settled = (['drop', 'skip'] as const).flatMap((how) => hints[how].filter((column) => !open.some((q) => q.column === column)).map((column) => ({
    what: column === usersColumn ? t.j.l.users : column,
    is: column === usersColumn && how === 'drop' ? t.j.later.usersUnknown : t.j.answered[how],
    loss: report.losses?.find((loss) => loss.accepted && loss.column === column),
    back: () => say(withdrawing(hints, column)),
  })))
  const keepsShipping = hints.keepFreeShipping && !report.losses?.some((loss) => loss.column === 'free_shipping')
  if (keepsShipping) settled.push({ what: t.freeShipping, is: t.j.keepShippingHelp, loss: undefined, back: () => say({ keepFreeShipping: false }) })
  if (hints.keepSaleExclusion) settled.push({ what: t.j.keepSaleExclusion, is: t.j.keepSaleExclusionHelp, loss: undefined, back: () => say({ keepSaleExclusion: false }) })
  if (errors.length + open.length + settled.length === 0) return null
  const title = errors.every((text) => text.startsWith('the correction ')) ? t.j.l.wrongFix : report.mapping ? t.j.mapping.cannotImport : t.j.mustChange
  return (
    <section className="questions" aria-label={t.j.questions}>
      {errors.length > 0 && <Note tone="bad"><b>{title}</b>{errors.map((text) => <p key={text}>{serverMessage(text)}</p>)}</Note>}
      <ul className="asked">
        {open.map((q) => <LossDecision key={`drop ${q.column}`} column={q.column} details={q.details} report={report} hints={hints} say={say} correct={correct} />)}
        {settled.map(({ what, is, loss, back }) => (
          <li key={`${what} ${is}`}>
            <div>{what}<span className="sub">{is}</span>{loss && <span className="sub mono loses">{named(loss)}</span>}</div>
            <Button variant="subtle" leftSection={<IconX size={14} aria-hidden="true" />} aria-label={t.j.takeBack(what)} onClick={back}>{t.j.l.askAgain}</Button>
          </li>
        ))}
      </ul>
    </section>
  )
}
