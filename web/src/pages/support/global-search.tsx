import { CloseButton, Modal } from '@mantine/core'
import { useDebouncedValue, useDisclosure, useHotkeys } from '@mantine/hooks'
import { IconSearch } from '@tabler/icons-react'
import { useEffect, useId, useLayoutEffect, useState, type Dispatch, type KeyboardEvent, type SetStateAction } from 'react'
import { Failed } from '../../parts'
import { useSession } from '../../session'
import { useText } from '../../text'
import { useSearchResults, type Choice } from './search-results'
import './global-search.css'

/** entered means that Enter was pressed and awaits the results. */
type Typing = { typed: string; entered?: boolean }

/** Captures keys typed in the frames before the search field receives focus. */
function useEarlyKeys(open: boolean, setTyping: Dispatch<SetStateAction<Typing>>) {
  useLayoutEffect(() => {
    if (!open) return
    const take = (e: Event, change: (before: Typing) => Typing) => {
      if (e.target instanceof Element && e.target.closest('.finder')) return
      e.preventDefault()
      e.stopPropagation()
      setTyping(change)
    }
    const add = (e: Event, text: string) => take(e, ({ typed }) => ({ typed: (typed + text).slice(0, typedMost) }))
    const pressed = (e: globalThis.KeyboardEvent) => {
      if (e.key === 'Enter') take(e, ({ typed }) => ({ typed, entered: true }))
      else if (e.key === 'Backspace') take(e, ({ typed }) => ({ typed: typed.slice(0, -1) }))
      else if (e.key.length === 1 && !e.metaKey && (!e.ctrlKey || e.altKey)) add(e, e.key) // AltGr is Ctrl and Alt
    }
    const pasted = (e: ClipboardEvent) => add(e, e.clipboardData?.getData('text') ?? '')
    window.addEventListener('keydown', pressed, true)
    window.addEventListener('paste', pasted, true)
    return () => {
      window.removeEventListener('keydown', pressed, true)
      window.removeEventListener('paste', pasted, true)
    }
  }, [open, setTyping])
}

const typedMost = 120

/** Searches records and pages. Opens with "/" or Ctrl+K. */
export function GlobalSearch({ small }: { small?: boolean }) {
  const { t } = useText()
  const [typing, setTyping] = useState<Typing>({ typed: '' })
  const [open, box] = useDisclosure(false, { onOpen: () => setTyping({ typed: '' }) })
  useEarlyKeys(open, setTyping)
  useHotkeys(small ? [] : [['/', box.open]])
  useHotkeys(small ? [] : [['mod+K', box.open]], []) // also inside inputs
  return (
    <>
      <button type="button" className={small ? 'find small' : 'find'} onClick={box.open} aria-label={t.desk.find}>
        <IconSearch size={16} stroke={1.6} aria-hidden="true" />{!small && <>{t.desk.find}<kbd>/</kbd></>}
      </button>
      <Modal.Root opened={open} onClose={box.close} size="lg" radius="md">
        <Modal.Overlay />
        <Modal.Content aria-label={t.desk.find}>{open && <SearchDialog typing={typing} setTyping={setTyping} close={box.close} />}</Modal.Content>
      </Modal.Root>
    </>
  )
}

function SearchDialog({ typing: { typed, entered }, setTyping, close }: { typing: Typing; setTyping: (typing: Typing) => void; close: () => void }) {
  const { t } = useText()
  const { sees_codes } = useSession()
  const meant = typed.trim().replace(/(?<=\w)[.,;!?]+$/, '') // it may be copied from a sentence
  const [rested] = useDebouncedValue(meant, 150)
  const text = entered ? meant : rested
  const [at, setAt] = useState(0)
  const id = useId()
  const { results, actions, settled, failed } = useSearchResults(text)
  const groups = [...new Set([...results, ...actions].map((c) => c.group))].map((group) => [group, [...results, ...actions].filter((c) => c.group === group)] as const)
  const all = groups.flatMap(([, some]) => some)
  const current = Math.min(at, Math.max(all.length - 1, 0))
  useEffect(() => void document.getElementById(`${id}-${current}`)?.scrollIntoView({ block: 'nearest' }), [id, current])
  const take = (c: Choice) => {
    close()
    c.go()
  }
  // The best result may arrive last.
  const due = entered && (settled || !text || (failed && results.length > 0)) ? all[0] : undefined
  useEffect(() => {
    if (due) take(due)
  })
  const keys = (e: KeyboardEvent) => {
    const by = { ArrowDown: 1, ArrowUp: -1 }[e.key]
    if (by && all.length > 0) setAt((current + by + all.length) % all.length)
    else if (e.key === 'Enter' && text === meant && current > 0 && all[current]) take(all[current])
    else if (e.key === 'Enter' && !e.nativeEvent.isComposing) setTyping({ typed, entered: true })
    else return
    e.preventDefault()
  }
  const nothing = settled && all.length === 0
  return (
    <div className="finder">
      <div className="line">
        <IconSearch size={20} stroke={1.6} aria-hidden="true" />
        <input data-autofocus value={typed} onKeyDown={keys} aria-label={t.desk.findHelp} placeholder={t.desk.findWhat} maxLength={typedMost} autoComplete="off" spellCheck={false}
          onChange={(e) => { setTyping({ typed: e.currentTarget.value }); setAt(0) }} onFocus={(e) => e.currentTarget.setSelectionRange(typedMost, typedMost)}
          role="combobox" aria-expanded={all.length > 0} aria-controls={id} aria-autocomplete="list" aria-activedescendant={all.length > 0 ? `${id}-${current}` : undefined} />
        <CloseButton aria-label={t.close} onClick={close} />
      </div>
      {failed && <Failed error={failed.error} again={() => void failed.refetch()} />}
      <div className={nothing ? 'none' : 'hidden'} role="status">
        {nothing ? <><p className="strong">{t.going.findNothing}</p>{!sees_codes && <p className="dim">{t.desk.findWhole}</p>}</> : settled && t.desk.foundCount(results.length || all.length)}
      </div>
      <div id={id} role="listbox" aria-label={t.desk.find}>
        {groups.map(([group, some]) => (
          <div key={group} role="group" aria-label={group}>
            <p aria-hidden="true">{group}</p>
            {some.map((c) => (
              <div key={c.key} id={`${id}-${all.indexOf(c)}`} role="option" tabIndex={-1} aria-selected={c === all[current]} onClick={() => take(c)} onKeyDown={keys} onPointerMove={() => setAt(all.indexOf(c))}>
                <c.Sign size={18} stroke={1.6} aria-hidden="true" />
                <span>{c.kind && <span className="hidden">{c.kind} </span>}<b><Highlighted whole={c.title} part={text} /></b>{c.more && <span className="sub">{c.more}</span>}</span>
              </div>
            ))}
          </div>
        ))}
      </div>
      <p className="keys">{t.desk.findKeys}</p>
    </div>
  )
}

function Highlighted({ whole, part }: { whole: string; part: string }) {
  const at = part ? whole.toLowerCase().indexOf(part.toLowerCase()) : -1
  return at < 0 ? whole : <>{whole.slice(0, at)}<mark>{whole.slice(at, at + part.length)}</mark>{whole.slice(at + part.length)}</>
}
