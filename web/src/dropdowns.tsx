import { MultiSelect as Several, Select as One, TagsInput as Tags, defaultOptionsFilter, getOptionsLockup, getParsedComboboxData, type ComboboxData, type ComboboxParsedItem, type MultiSelectProps, type SelectProps, type TagsInputProps } from '@mantine/core'
import { useDebouncedValue } from '@mantine/hooks'
import { useRef, useState, type FormEvent, type KeyboardEvent, type ReactNode } from 'react'
import { useText } from './text'

// The library's dropdowns, with what those of a browser have: they follow typed letters, and say what is chosen.

const optionsOf = (data: ComboboxData | undefined) => Object.values(getOptionsLockup(getParsedComboboxData(data))).map((o) => ({ ...o, value: String(o.value) }))

/** Letters that follow each other within so many milliseconds are one word. */
const wordMillis = 1000

/** A hand has paused for so many milliseconds before it hears what its text has found. */
const foundAfter = 500

/** What a field that is searched in needs for keys alone: it says what the typed text has found, and Enter takes that. */
function useSearched({ data, filter, nothingFoundMessage }: Pick<SelectProps, 'data' | 'filter' | 'nothingFoundMessage'>) {
  const { t } = useText()
  const [search, setSearch] = useState('')
  const found = search ? optionsOf((filter ?? defaultOptionsFilter)({ options: getParsedComboboxData(data) as ComboboxParsedItem<string>[], search, limit: Infinity }) as ComboboxData).filter((o) => !o.disabled) : []
  // A list that the server has not narrowed down yet has others, too. One alone may be found by its barcode.
  const first = found.find((o) => o.label.toLowerCase().includes(search.toLowerCase())) ?? (found.length === 1 ? found[0] : undefined)
  const [said] = useDebouncedValue(!search ? '' : first ? t.matches(found.length, first.label) : found.length > 0 ? t.matchesMany(found.length) : (nothingFoundMessage ?? t.nothingFound), foundAfter)
  return {
    said,
    onInput: (e: FormEvent<HTMLInputElement>) => setSearch(e.currentTarget.value.trim()),
    onOptionSubmit: () => setSearch(''),
    onBlurCapture: () => setSearch(''),
    onKeyDownCapture: (e: KeyboardEvent<HTMLInputElement>) => {
      const options = [...(document.getElementById(e.currentTarget.getAttribute('aria-controls') ?? '')?.querySelectorAll<HTMLElement>('[role="option"]') ?? [])]
      if (e.key !== 'Enter' || !search || options.some((o) => o.hasAttribute('data-combobox-selected'))) return // the arrows have reached one
      e.preventDefault() // half a text submits no form
      options.find((o) => o.getAttribute('value') === first?.value)?.click()
    },
  }
}

/** One of several. */
export function Select(props: SelectProps) {
  return props.searchable ? <Searched {...props} /> : <Listed {...props} />
}

function Searched(props: SelectProps) {
  const { said, ...keys } = useSearched(props)
  // Who types over a choice does not mean it any more. The library would put it back as she leaves, in time for the button that she presses.
  const typedOver = useRef(false)
  const onInput = (e: FormEvent<HTMLInputElement>) => {
    typedOver.current = true
    keys.onInput(e)
  }
  const onOptionSubmit = (value: string) => {
    typedOver.current = false
    keys.onOptionSubmit()
    props.onOptionSubmit?.(value)
  }
  const leave = (text: string) => {
    if (!typedOver.current) return
    typedOver.current = false
    const all = optionsOf(props.data).filter((o) => !o.disabled)
    const having = text ? all.filter((o) => o.label.toLowerCase().includes(text)) : []
    const mayBeNone = props.clearable || props.required // a form is not sent without what it requires
    const meant = having.find((o) => o.label.toLowerCase() === text) ?? (!mayBeNone && having.length === 1 ? having[0] : undefined)
    if (meant && meant.value !== props.value && props.value) props.onChange?.(meant.value, meant)
    else if (!meant && mayBeNone && props.value) props.onChange?.(null, { value: '', label: '' })
  }
  // The list scrolls itself: a box around it would be a part that no key reaches.
  return <One {...props} {...keys} onInput={onInput} onOptionSubmit={onOptionSubmit} onBlur={(e) => leave(e.currentTarget.value.trim().toLowerCase())} withScrollArea={false} styles={{ options: { maxHeight: 220, overflowY: 'auto' } }} inputContainer={(field) => <>{field}<span className="hidden" aria-live="polite">{said}</span></>} />
}

/** Typed letters choose what begins with them. */
function Listed(props: SelectProps) {
  const [opened, setOpened] = useState(false)
  const typed = useRef({ word: '', at: 0 })
  const press = (e: KeyboardEvent) => {
    const last = typed.current
    const before = e.timeStamp - last.at < wordMillis ? last.word : ''
    const isLetter = e.key.length === 1 && !e.ctrlKey && !e.metaKey && !e.altKey && (e.key !== ' ' || before !== '')
    if (e.key === 'Shift') return
    typed.current = { word: isLetter ? before + e.key.toLowerCase() : '', at: e.timeStamp }
    if (!isLetter && !(e.key === 'Enter' && opened && last.word)) return
    e.preventDefault()
    e.stopPropagation() // Enter would take what the arrows had reached
    if (!isLetter) return setOpened(false)
    const { word } = typed.current
    const again = [...word].every((letter) => letter === word[0]) // the same letter again goes on to the next
    const all = optionsOf(props.data).filter((o) => !o.disabled)
    const from = Math.max(0, all.findIndex((o) => o.value === props.value) + Number(again))
    const found = [...all.slice(from), ...all.slice(0, from)].find((o) => o.label.toLowerCase().startsWith(again ? word.charAt(0) : word))
    if (found && found.value !== props.value) props.onChange?.(found.value, found)
  }
  return <One {...props} dropdownOpened={opened} onDropdownOpen={() => setOpened(true)} onDropdownClose={() => setOpened(false)} onKeyDownCapture={press} />
}

/** What a field of several values needs to be heard: all of them when it gets the focus, and each that goes. */
function useSpoken({ value = [], description }: { value?: string[]; description?: ReactNode }, nameOf: (value: string) => string, found?: ReactNode) {
  const { t, locale } = useText()
  const [gone, setGone] = useState<{ value: string; name: string }>()
  if (found && gone) setGone(undefined) // or it is said again when the search is over
  const chosen = value.length > 0 && t.chosen(new Intl.ListFormat(locale).format(value.map(nameOf)))
  return {
    description: (description || chosen) && <>{description} <span className="hidden">{chosen}</span></>,
    descriptionProps: description ? {} : { className: 'hidden' },
    inputContainer: (field: ReactNode) => <>{field}<span className="hidden" aria-live="polite">{found || (gone && !value.includes(gone.value) && t.removed(gone.name))}</span></>,
    onRemove: (one: string) => setGone({ value: one, name: nameOf(one) }),
    // Who holds the key to clear what she has typed does not mean what is chosen.
    onKeyDown: (e: KeyboardEvent<HTMLInputElement>) => e.key === 'Backspace' && e.repeat && !e.currentTarget.value && e.preventDefault(),
  }
}

export function MultiSelect(props: MultiSelectProps) {
  const options = optionsOf(props.data)
  const { said, ...keys } = useSearched(props)
  return <Several searchable {...props} {...keys} {...useSpoken(props, (value) => options.find((o) => o.value === value)?.label ?? value, said)} />
}

export function TagsInput(props: TagsInputProps) {
  return <Tags {...props} {...useSpoken(props, (value) => value)} />
}
