import { Modal, TextInput } from '@mantine/core'
import { useDebouncedValue, useDisclosure, useHotkeys } from '@mantine/hooks'
import { IconSearch } from '@tabler/icons-react'
import { useQuery } from '@tanstack/react-query'
import { useNavigate } from '@tanstack/react-router'
import { useId, useState, type KeyboardEvent, type ReactNode } from 'react'
import * as find from '../../api/find'
import type { components } from '../../api/schema'
import { useFormat } from '../../format'
import { Failed } from '../../parts'
import { useMay } from '../../session'
import { useText } from '../../text'
import { unhandled } from '../../unhandled'

type Found = components['schemas']['Found']
type Choice = { key: string; kind: string; title: ReactNode; more?: ReactNode; to: () => void }
type Page = { name: string; to: string }

/** One box for everything that somebody has in hand: "/" or Ctrl+K opens it on every page. */
export function Find({ pages, small }: { pages: Page[]; small?: boolean }) {
  const { t } = useText()
  const [open, box] = useDisclosure(false)
  useHotkeys(small ? [] : [['/', box.open], ['mod+K', box.open]])
  return (
    <>
      <button type="button" className={small ? 'find small' : 'find'} onClick={box.open} aria-label={t.desk.find}>
        <IconSearch size={16} stroke={1.6} aria-hidden="true" />{!small && <>{t.desk.find}<kbd>/</kbd></>}
      </button>
      <Modal opened={open} onClose={box.close} title={t.desk.find} size="lg" closeButtonProps={{ 'aria-label': t.close }}>
        {open && <Box pages={pages} close={box.close} />}
      </Modal>
    </>
  )
}

function Box({ pages, close }: { pages: Page[]; close: () => void }) {
  const { t } = useText()
  const [typed, setTyped] = useState('')
  const [text] = useDebouncedValue(typed.trim(), 150)
  const [at, setAt] = useState(0)
  const id = useId()
  const found = useQuery(find.found(text))
  const shown = useShown(close, text)
  const results: Choice[] = text ? [...(found.data?.data ?? []).map(shown.thing), ...shown.pages(pages, text)] : []
  const all = [...results, ...shown.named(text)] // a way to look on is no result
  const settled = text !== '' && found.data !== undefined && !found.isPlaceholderData
  const current = Math.min(at, Math.max(all.length - 1, 0))
  const keys = (e: KeyboardEvent) => {
    const by = { ArrowDown: 1, ArrowUp: -1 }[e.key]
    if (by && all.length > 0) setAt((current + by + all.length) % all.length)
    else if (e.key === 'Enter' && text === typed.trim() && !found.isPlaceholderData) all[current]?.to()
    else return
    e.preventDefault()
  }
  return (
    <>
      <TextInput data-autofocus value={typed} onKeyDown={keys} aria-label={t.desk.findHelp} description={t.desk.findHelp} autoComplete="off" spellCheck={false}
        onChange={(e) => { setTyped(e.currentTarget.value); setAt(0) }}
        role="combobox" aria-expanded={all.length > 0} aria-controls={id} aria-autocomplete="list" aria-activedescendant={all.length > 0 ? `${id}-${current}` : undefined} />
      {found.error && <Failed error={found.error} again={() => void found.refetch()} />}
      <p className={settled && results.length === 0 ? 'strong pad' : 'hidden'} role="status">{settled && (results.length > 0 ? t.desk.foundCount(results.length) : t.going.findNothing)}</p>
      <div id={id} role="listbox" aria-label={t.desk.find} className="found">
        {all.map((c, i) => (
          <div key={c.key} id={`${id}-${i}`} role="option" tabIndex={-1} aria-selected={i === current} onClick={c.to} onKeyDown={keys} onPointerMove={() => setAt(i)}>
            <span className="dim">{c.kind}</span><span><b>{c.title}</b>{c.more && <span className="sub">{c.more}</span>}</span>
          </div>
        ))}
      </div>
      <p className="dim small pad">{t.desk.findKeys}</p>
    </>
  )
}

/** How things that were found look, and where they lead. */
function useShown(close: () => void, asked: string) {
  const { t } = useText()
  const f = useFormat()
  const may = useMay()
  const navigate = useNavigate()
  const go = (there: () => unknown) => () => {
    close()
    there()
  }
  const words = (...all: (string | undefined | false)[]) => all.filter(Boolean).join(' · ')
  const thing = (o: Found, i: number): Choice => {
    const id = o.id ?? ''
    const one = { key: `${o.object} ${id} ${i}`, kind: t.desk.foundKinds[o.object] ?? o.object }
    const money = o.amount !== undefined && f.money(o.amount, o.currency)
    switch (o.object) {
      case 'voucher':
        return { ...one, title: <span className="mono">{o.code === '…' ? `#${id.slice(-4)}` : o.code}</span>, more: words(o.campaign, money), to: go(() => navigate({ to: '/codes/$id', params: { id } })) }
      case 'customer':
        return { ...one, title: o.name || o.source_id || id, more: words(o.email, o.source_id), to: go(() => navigate({ to: '/customers/$id', params: { id } })) }
      case 'order':
        return { ...one, title: o.source_id || id, more: words(money, t.desk.orderStatus[o.status ?? ''], f.time(o.created_at)), to: go(() => navigate({ to: '/orders/$id', params: { id } })) }
      case 'campaign':
        return { ...one, title: o.name, to: go(() => navigate({ to: '/campaigns/$id', params: { id } })) }
      case 'refusal':
        return { ...one, title: t.refusals[o.key ?? ''] ?? t.going.otherReason, more: words(o.source_id, f.time(o.created_at)), to: go(() => navigate({ to: '/redemptions', search: { result: 'refused', campaign: '', customer: '', from: '', until: '', request: asked, cursor: '' } })) }
      case 'redemption':
      case 'redemption_rollback':
        return { ...one, title: f.time(o.created_at), more: id, to: go(() => navigate({ to: '/redemptions/$id', params: { id } })) }
      default:
        return unhandled(o.object, { ...one, title: id, to: close })
    }
  }
  const named = (text: string): Choice[] =>
    may('customers') && /\p{L}/u.test(text) && !text.includes('@')
      ? [{ key: 'by name', kind: t.customers, title: t.desk.findByName(text), to: go(() => navigate({ to: '/customers', search: { q: text, cursor: '' } })) }]
      : []
  const onPages = (all: Page[], text: string): Choice[] =>
    all.filter((p) => p.name.toLowerCase().includes(text.toLowerCase())).map((p) => ({ key: p.to, kind: t.desk.foundKinds['page'], title: p.name, to: go(() => navigate({ to: p.to })) }) as Choice)
  return { thing, pages: onPages, named }
}
