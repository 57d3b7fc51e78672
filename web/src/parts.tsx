import { Button, Skeleton } from '@mantine/core'
import { useDocumentTitle } from '@mantine/hooks'
import { IconAlertTriangle, IconCheck, IconInfoCircle } from '@tabler/icons-react'
import { useEffect, useState, type ReactNode } from 'react'
import { isVersionConflict, RequestError } from './api/client'
import { ApprovalPrompt } from './approval-prompt'
import { useErrorDetails } from './server-message'
import { useText } from './text'

export function Logo({ size = 28 }: { size?: number }) {
  return (
    <svg width={size} height={size} viewBox="0 0 28 28" aria-hidden="true">
      <path fill="var(--accent)" d="M4 5h20a2 2 0 0 1 2 2v4.2a2.9 2.9 0 0 0 0 5.6V21a2 2 0 0 1-2 2H4a2 2 0 0 1-2-2v-4.2a2.9 2.9 0 0 0 0-5.6V7a2 2 0 0 1 2-2Z" />
      <path stroke="var(--sunk)" strokeWidth="2" strokeLinecap="round" d="M9 11h10M9 17h6" />
    </svg>
  )
}

type Head = { title: string; lead?: ReactNode; state?: ReactNode; crumb?: ReactNode; children?: ReactNode }

export function PageHead({ title, lead, state, crumb, children }: Head) {
  useDocumentTitle(`${title} · Scrip`)
  return (
    <header className="head">
      <div>
        {crumb && <p className="crumb">{crumb}</p>}
        <h1>{title}{state}</h1>
        {lead && <p>{lead}</p>}
      </div>
      {children && <div className="acts">{children}</div>}
    </header>
  )
}

export function Section({ title, aside, children }: { title: string; aside?: ReactNode; children: ReactNode }) {
  return (
    <section className="sec">
      <header><h2>{title}</h2>{aside && <span>{aside}</span>}</header>
      {children}
    </section>
  )
}

type Tone = 'plain' | 'ok' | 'warn' | 'bad'

export function Note({ tone = 'plain', action, children }: { tone?: Tone; action?: ReactNode; children: ReactNode }) {
  const Icon = tone === 'ok' ? IconCheck : tone === 'plain' ? IconInfoCircle : IconAlertTriangle
  // Screen readers announce changes to a status region, but not its initial content.
  const [heard, setHeard] = useState(false)
  useEffect(() => {
    const soon = setTimeout(() => setHeard(true), 100)
    return () => clearTimeout(soon)
  }, [])
  return (
    <div className={`note ${tone}`} role={tone === 'bad' ? 'alert' : 'status'}>
      <Icon size={20} stroke={1.8} aria-hidden="true" />
      <div inert={tone === 'ok' && !heard}>{children}</div>
      {action}
    </div>
  )
}

/**
 * Shows an error, its outcome and a remedy. kept replaces "no changes were made" after a partial
 * success. readAnew is called if an approval request hits a version conflict.
 */
export function Failed({ error, again, kept, readAnew, labelOf }: FailedProps) {
  const { t } = useText()
  const errorDetails = useErrorDetails()
  const apiError = error instanceof RequestError ? error.answer : undefined
  const details = isVersionConflict(error) ? t.olderCopy : apiError?.validation_rule_id ? apiError.details : errorDetails(apiError, labelOf) // rule messages are user text

  const needsApproval = error instanceof RequestError && apiError?.key === 'release_required' && error.request
  if (needsApproval) return <ApprovalPrompt refused={error} kept={kept} readAnew={readAnew} />

  return (
    <Note tone="bad" action={again && <Button variant="default" onClick={again}>{t.again}</Button>}>
      <b>{apiError ? sentence(t.errors[apiError.key] ?? t.refusals[apiError.key] ?? apiError.message) : t.failed}</b> {apiError ? sentence(details) : error instanceof RequestError ? t.noAnswer : t.pageBroke}{' '}
      {apiError && (apiError.outcome === 'not_done' ? (kept ?? t.nothingChanged) : t.unknownChanged)}
      {apiError?.request_id && <span className="sub">{t.request} <span className="mono">{apiError.request_id}</span></span>}
    </Note>
  )
}

interface FailedProps {
  error: unknown
  again?: () => void
  kept?: ReactNode
  readAnew?: () => Promise<void>
  /** Returns the form's label for a field of the API. */
  labelOf?: (field: string) => string | undefined
}

/** Server details may lack a final period. */
const sentence = (text: string | undefined) => (text && !/[.!?]$/.test(text) ? `${text}.` : text)

export type State = 'running' | 'scheduled' | 'paused' | 'usedUp' | 'noMoney' | 'ended'

/** Derives a status from the active flag and dates. */
export function stateOf(o: { active?: boolean; start_date?: string; expiration_date?: string }): State {
  const now = Date.now()
  if (o.expiration_date && Date.parse(o.expiration_date) <= now) return 'ended'
  if (o.active === false) return 'paused'
  return o.start_date && Date.parse(o.start_date) > now ? 'scheduled' : 'running'
}

const shapes: Record<State | 'draft', ReactNode> = {
  draft: <circle cx="5" cy="5" r="3.25" fill="none" stroke="currentColor" strokeWidth="1.5" strokeDasharray="2 1.4" />,
  running: <circle cx="5" cy="5" r="4" fill="currentColor" />,
  scheduled: <circle cx="5" cy="5" r="3.25" fill="none" stroke="currentColor" strokeWidth="1.5" />,
  usedUp: <path d="M1.5 1.5h7v7h-7z" fill="currentColor" />,
  noMoney: <path d="M2.25 2.25h5.5v5.5h-5.5z" fill="none" stroke="currentColor" strokeWidth="1.5" />,
  paused: <path d="M2 1h2v8H2zM6 1h2v8H6z" fill="currentColor" />,
  ended: <path d="M1.5 1.5h7v7h-7z" fill="currentColor" />,
}

export function StatusBadge({ state, word }: { state: State | 'draft'; word?: string | undefined }) {
  const { t } = useText()
  return <span className={`state ${state}`}><svg width="10" height="10" aria-hidden="true">{shapes[state]}</svg>{word ?? (state === 'draft' ? t.o.draft : t[state])}</span>
}

/** Skeleton rows that prevent layout shift. */
export function Loading({ columns, rows = 8 }: { columns: number; rows?: number }) {
  return Array.from({ length: rows }, (_, i) => (
    <tr key={i} aria-hidden="true">{Array.from({ length: columns }, (_, j) => <td key={j}><Skeleton h={10} my={5} w={j ? 64 : 160} maw="100%" /></td>)}</tr>
  ))
}

export function EmptyState({ title, children }: { title: string; children?: ReactNode }) {
  return <div className="blank"><h2>{title}</h2>{children}</div>
}
