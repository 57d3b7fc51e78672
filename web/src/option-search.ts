// A field in which a typed text finds what is chosen.
import { getOptionsLockup, getParsedComboboxData, type ComboboxData, type ComboboxParsedItem, type OptionsFilter, type SelectProps } from '@mantine/core'
import { useDebouncedValue } from '@mantine/hooks'
import { useState, type FocusEvent, type FormEvent, type KeyboardEvent } from 'react'
import { isInName } from './spelling'
import { useText } from './text'

export const optionsOf = (data: ComboboxData | undefined) => Object.values(getOptionsLockup(getParsedComboboxData(data))).map((o) => ({ ...o, value: String(o.value) }))
type Option = ReturnType<typeof optionsOf>[number]

/** A hand has paused for so many milliseconds before it hears what its text has found. */
const foundAfter = 500

/** Nobody says what parts the words of America/New_York. */
const inWords = (text: string) => text.replace(/[\s_-]+/g, ' ').trim()
const has = (label: string, text: string) => isInName(inWords(label), inWords(text))

const asHeard: OptionsFilter = ({ options, search }) => options.flatMap((o): ComboboxParsedItem[] => (
  'group' in o ? [{ ...o, items: o.items.filter((one) => has(one.label, search)) }] : has(o.label, search) ? [o] : []
))

/** The press that has left a field sends no form: she has not read yet that her text was not taken. */
function holdBack({ currentTarget: field, relatedTarget: next }: FocusEvent<HTMLInputElement>) {
  if (!next?.matches('[type=submit]')) return
  const hold = (e: Event) => {
    e.preventDefault()
    field.focus()
  }
  next.addEventListener('click', hold, { once: true })
  next.addEventListener('blur', () => next.removeEventListener('click', hold), { once: true })
}

/**
 * It says what the typed text has found, and Enter takes that. Who leaves the field means the option of that name, or the only one that has
 * the text; a field that a form requires takes the whole name alone. onLeft gets it, or nothing, and then the field says that.
 */
export function useOptionSearch({ data, filter = asHeard, nothingFoundMessage, required, error }: Pick<SelectProps, 'data' | 'filter' | 'nothingFoundMessage' | 'required' | 'error'>, onLeft: (meant: Option | undefined) => void) {
  const { t } = useText()
  const [search, setSearch] = useState<string>() // none: nothing was typed since the last choice
  const [dropped, setDropped] = useState('')
  const found = search ? optionsOf(filter({ options: getParsedComboboxData(data) as ComboboxParsedItem<string>[], search, limit: Infinity }) as ComboboxData).filter((o) => !o.disabled) : []
  // A list that the server has not narrowed down yet has others, too. One alone may be found by its barcode.
  const having = found.filter((o) => has(o.label, search ?? ''))
  const named = having.filter((o) => has(search ?? '', o.label))
  const first = named[0] ?? having[0] ?? (found.length === 1 ? found[0] : undefined)
  const [said] = useDebouncedValue(!search ? '' : first ? t.matches(found.length, first.label) : found.length > 0 ? t.matchesMany(found.length) : (nothingFoundMessage ?? t.nothingFound), foundAfter)
  const type = (text: string | undefined) => {
    setSearch(text)
    setDropped('')
  }
  return {
    said, filter, error: dropped ? t.notChosen(dropped) : error,
    onInput: (e: FormEvent<HTMLInputElement>) => type(e.currentTarget.value.trim()),
    onOptionSubmit: () => type(undefined),
    onBlur: (e: FocusEvent<HTMLInputElement>) => {
      if (search === undefined) return
      const [meant] = [named, required ? [] : having].find((some) => some.length === 1) ?? []
      setSearch(undefined)
      if (!meant && search) {
        setDropped(search)
        holdBack(e)
      }
      onLeft(meant)
    },
    onKeyDownCapture: (e: KeyboardEvent<HTMLInputElement>) => {
      const options = [...(document.getElementById(e.currentTarget.getAttribute('aria-controls') ?? '')?.querySelectorAll<HTMLElement>('[role="option"]') ?? [])]
      if (e.key !== 'Enter' || !search || options.some((o) => o.hasAttribute('data-combobox-selected'))) return // the arrows have reached one
      e.preventDefault() // half a text submits no form
      options.find((o) => o.getAttribute('value') === first?.value)?.click()
    },
  }
}
