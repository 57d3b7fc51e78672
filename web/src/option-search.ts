// Search behavior for comboboxes.
import { getOptionsLockup, getParsedComboboxData, type ComboboxData, type ComboboxItem, type ComboboxParsedItem, type OptionsFilter, type SelectProps } from '@mantine/core'
import { useDebouncedValue } from '@mantine/hooks'
import { useState, type FocusEvent, type FormEvent, type KeyboardEvent } from 'react'
import { isInName } from './spelling'
import { useText } from './text'

export const optionsOf = (data: ComboboxData | undefined) => Object.values(getOptionsLockup(getParsedComboboxData(data))).map((o) => ({ ...o, value: String(o.value) }))
type Option = ReturnType<typeof optionsOf>[number]

/** The typing pause, in milliseconds, before matches are announced. */
const foundAfter = 500

/** Normalizes separators, so that "new york" matches America/New_York. */
const inWords = (text: string) => text.replace(/[\s_-]+/g, ' ').trim()
export const has = (label: string, text: string) => isInName(inWords(label), inWords(text))

export const keeping = (isListed: (option: ComboboxItem) => boolean): OptionsFilter => ({ options }) =>
  options.flatMap((entry): ComboboxParsedItem[] => ('group' in entry ? [{ ...entry, items: entry.items.filter(isListed) }] : [entry].filter(isListed)))

const asHeard: OptionsFilter = (input) => keeping((option) => has(option.label, input.search))(input)

/** Stops the blurring press from submitting, so the user sees that their text was not accepted. */
function holdBack({ currentTarget: field, relatedTarget: next }: FocusEvent<HTMLInputElement>) {
  if (!next?.matches('[type=submit]')) return
  const hold = (e: Event) => {
    e.preventDefault()
    field.focus()
  }
  next.addEventListener('click', hold, { once: true })
  next.addEventListener('blur', () => next.removeEventListener('click', hold), { once: true })
}

/** The state of options that the server searches and pages. */
export type Remote = { isCurrent: boolean; hasMore: boolean }

/**
 * Announces matches and selects the first on Enter. On blur, onLeft receives the exact match or,
 * for optional fields, a unique partial match. Without a match the field shows an error.
 */
export function useOptionSearch({ data, filter = asHeard, nothingFoundMessage, required, error }: Pick<SelectProps, 'data' | 'filter' | 'nothingFoundMessage' | 'required' | 'error'>, onLeft: (meant: Option | undefined) => void, remote?: Remote) {
  const { t } = useText()
  const [search, setSearch] = useState<string>() // undefined until the user types after a selection
  const [dropped, setDropped] = useState('')
  const found = search ? optionsOf(filter({ options: getParsedComboboxData(data) as ComboboxParsedItem<string>[], search, limit: Infinity }) as ComboboxData).filter((o) => !o.disabled) : []
  const having = found.filter((o) => has(o.label, search ?? ''))
  const named = having.filter((o) => has(search ?? '', o.label))
  const first = named[0] ?? having[0] ?? found[0] // the server also matches IDs and barcodes
  const describe = () => {
    if (!search || remote?.isCurrent === false) return ''
    if (!first) return nothingFoundMessage ?? t.nothingFound

    return remote?.hasMore ? t.lists.manyMatches(first.label) : t.matches(found.length, first.label)
  }
  const [announcement] = useDebouncedValue(describe(), foundAfter)
  const type = (text: string | undefined) => {
    setSearch(text)
    setDropped('')
  }
  return {
    said: announcement, filter, error: dropped ? t.notChosen(dropped) : error,
    onInput: (e: FormEvent<HTMLInputElement>) => type(e.currentTarget.value.trim()),
    onOptionSubmit: () => type(undefined),
    onBlur: (e: FocusEvent<HTMLInputElement>) => {
      if (search === undefined) return
      const [meant] = [named, required || remote?.hasMore ? [] : having].find((some) => some.length === 1) ?? []
      setSearch(undefined)
      if (!meant && search) {
        setDropped(search)
        holdBack(e)
      }
      onLeft(meant)
    },
    onKeyDownCapture: (e: KeyboardEvent<HTMLInputElement>) => {
      const options = [...(document.getElementById(e.currentTarget.getAttribute('aria-controls') ?? '')?.querySelectorAll<HTMLElement>('[role="option"]') ?? [])]
      if (e.key !== 'Enter' || !search || options.some((o) => o.hasAttribute('data-combobox-selected'))) return // an option is highlighted
      e.preventDefault() // partial input must not submit the form
      options.find((o) => o.getAttribute('value') === first?.value)?.click()
    },
  }
}
