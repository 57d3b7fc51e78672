import { MultiSelect as Several, Select as One, TagsInput as Tags, type MultiSelectProps, type SelectProps, type TagsInputProps } from '@mantine/core'
import { useRef, useState, type KeyboardEvent, type ReactNode } from 'react'
import { optionsOf, useOptionSearch, type Remote } from './option-search'
import { useText } from './text'

// Mantine dropdowns with native behavior added: type-ahead and selection announcements.

/** The type-ahead timeout. */
const wordMillis = 1000

export function Select({ remote, ...props }: SelectProps & { remote?: Remote }) {
  return props.searchable ? <Searched {...props} remote={remote} /> : <Listed {...props} />
}

function Searched({ remote, ...props }: SelectProps & { remote: Remote | undefined }) {
  // Typing over a selection discards it. Mantine would restore it on blur, just before a submit.
  const { said, ...keys } = useOptionSearch(props, (meant) => {
    const mayBeNone = props.clearable || props.required // an empty required field blocks submission
    if (meant && meant.value !== props.value) props.onChange?.(meant.value, meant)
    else if (!meant && mayBeNone && props.value) props.onChange?.(null, { value: '', label: '' })
  }, remote)
  const onOptionSubmit = (value: string) => {
    keys.onOptionSubmit()
    props.onOptionSubmit?.(value)
  }
  // The list itself scrolls, because a scroll wrapper is not keyboard accessible.
  return <One {...props} {...keys} onOptionSubmit={onOptionSubmit} withScrollArea={false} styles={{ options: { maxHeight: 220, overflowY: 'auto' } }} inputContainer={(field) => <>{field}<span className="hidden" aria-live="polite">{said}</span></>} />
}

/** A select with type-ahead. */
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
    e.stopPropagation() // Enter would select the highlighted option
    if (!isLetter) return setOpened(false)
    const { word } = typed.current
    const again = [...word].every((letter) => letter === word[0]) // repeating a letter cycles through matches
    const all = optionsOf(props.data).filter((o) => !o.disabled)
    const from = Math.max(0, all.findIndex((o) => o.value === props.value) + Number(again))
    const found = [...all.slice(from), ...all.slice(0, from)].find((o) => o.label.toLowerCase().startsWith(again ? word.charAt(0) : word))
    if (found && found.value !== props.value) props.onChange?.(found.value, found)
  }
  return <One {...props} dropdownOpened={opened} onDropdownOpen={() => setOpened(true)} onDropdownClose={() => setOpened(false)} onKeyDownCapture={press} />
}

/** Announces a multi-value field's values on focus, and each removal. */
function useAnnounced({ value = [], description }: { value?: string[]; description?: ReactNode }, nameOf: (value: string) => string, found?: ReactNode) {
  const { t, locale } = useText()
  const [gone, setGone] = useState<{ value: string; name: string }>()
  if (found && gone) setGone(undefined) // avoids repeating the announcement after the search
  const chosen = value.length > 0 && t.chosen(new Intl.ListFormat(locale).format(value.map(nameOf)))
  return {
    description: (description || chosen) && <>{description} <span className="hidden">{chosen}</span></>,
    descriptionProps: description ? {} : { className: 'hidden' },
    inputContainer: (field: ReactNode) => <>{field}<span className="hidden" aria-live="polite">{found || (gone && !value.includes(gone.value) && t.removed(gone.name))}</span></>,
    onRemove: (option: string) => setGone({ value: option, name: nameOf(option) }),
    // A key held down to clear the text must not remove selected values.
    onKeyDown: (e: KeyboardEvent<HTMLInputElement>) => e.key === 'Backspace' && e.repeat && !e.currentTarget.value && e.preventDefault(),
  }
}

export function MultiSelect({ remote, ...props }: MultiSelectProps & { remote?: Remote }) {
  const options = optionsOf(props.data)
  const chosen = props.value ?? []
  const { said, ...keys } = useOptionSearch(props, (meant) => meant && !chosen.includes(meant.value) && props.onChange?.([...chosen, meant.value]), remote)
  return <Several searchable {...props} {...keys} {...useAnnounced(props, (value) => options.find((o) => o.value === value)?.label ?? value, said)} />
}

export function TagsInput(props: TagsInputProps) {
  return <Tags {...props} {...useAnnounced(props, (value) => value)} />
}
