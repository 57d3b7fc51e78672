import type { ComboboxItem, ComboboxParsedItem, MultiSelectProps, SelectProps } from '@mantine/core'
import { useIntersection } from '@mantine/hooks'
import { IconCheck } from '@tabler/icons-react'
import { useEffect, useState, type ReactNode } from 'react'
import type { Choices } from './api/choices'
import { MultiSelect, Select } from './dropdowns'
import { has, keeping } from './option-search'
import { Failed } from './parts'
import { useText } from './text'

export type Option = {
  value: string
  label: string
  /** An identifier, shown if the label is ambiguous or does not explain the match. */
  hint?: string | null | undefined
  group?: string | undefined
}

type Common = {
  choices: Choices<unknown>
  /** The options for choices.items. Those of a group must be adjacent. */
  options: Option[]
  /** Names a selected value, which need not be on a loaded page. */
  labelOf: (value: string) => string
}

type Managed = 'data' | 'filter' | 'searchable' | 'searchValue' | 'renderOption'
type Single = Common & Omit<SelectProps, Managed> & { multiple?: false; value: string | null }
type Multiple = Common & Omit<MultiSelectProps, Managed> & { multiple: true; value: string[] }

/** Stops paging if the caller keeps dropping items, which could otherwise load the whole list. */
const droppedMax = 200

/** Selects from a list that the server searches. Reaching the last option loads the next page. */
export function Picker({ choices, options, labelOf, ...field }: Single | Multiple) {
  const { t } = useText()

  const offered = new Map(options.map((option) => [option.value, option]))
  const selected = [field.value ?? []].flat().map((value) => ({ value, label: labelOf(value), ...offered.get(value) }))
  const all = new Map(
    [...selected.filter(({ value }) => !offered.has(value)), ...options].map((option) => [option.value, option]),
  )

  const selectionText = field.multiple ? '' : (selected[0]?.label ?? '')
  const [typed, setTyped] = useState(selectionText)
  const search = typed === selectionText ? '' : typed.trim()
  const { setSearch } = choices
  useEffect(() => setSearch(search), [setSearch, search])

  const dropped = choices.items.length - options.length
  const loadMore = () => {
    if (dropped < droppedMax) choices.loadMore()
  }
  useEffect(() => {
    if (options.length === 0) loadMore()
  })

  const type = (text: string) => {
    setTyped(text)
    field.onSearchChange?.(text)
  }

  const isCurrent = choices.isCurrent && choices.search === search
  const isListed = ({ value, label }: ComboboxItem) =>
    (isCurrent && offered.has(value)) || !search || has(label, search)

  const shared = {
    searchable: true,
    data: grouped([...all.values()]),
    filter: keeping(isListed),
    remote: { isCurrent, hasMore: choices.hasMore },
    nothingFoundMessage: isCurrent ? (field.nothingFoundMessage ?? t.nothingFound) : '…',
    searchValue: typed,
    onSearchChange: type,
    onOptionSubmit: (value: string) => {
      if (value === field.value) type(all.get(value)?.label ?? '') // Mantine keeps the search if nothing changes
      field.onOptionSubmit?.(value)
    },
    renderOption: ({ option: { value, label }, checked }: { option: ComboboxItem; checked?: boolean }) => {
      const isAmbiguous = options.some((other) => other.label === label && other.value !== value)
      const hint = (isAmbiguous || (search && !has(label, search))) && offered.get(value)?.hint
      const content = (
        <span>
          {checked && <IconCheck size={14} aria-hidden="true" />} {label}
          {hint && <small className="mono"> {hint}</small>}
        </span>
      )

      return value === options.at(-1)?.value ? <WhileVisible run={loadMore}>{content}</WhileVisible> : content
    },
  }

  return (
    <>
      {field.multiple ? (
        <MultiSelect maxDropdownHeight={240} {...field} {...shared} multiple={undefined} />
      ) : (
        <Select {...field} {...shared} />
      )}
      {choices.error && <Failed error={choices.error} again={choices.retry} />}
    </>
  )
}

function grouped(options: Option[]): ComboboxParsedItem[] {
  const names = [...new Set(options.map((option) => option.group))]

  return names.flatMap((group): ComboboxParsedItem[] => {
    const items = options.filter((option) => option.group === group).map(({ value, label }) => ({ value, label }))

    return group ? [{ group, items }] : items
  })
}

function WhileVisible({ run, children }: { run: () => void; children: ReactNode }) {
  const { ref, entry } = useIntersection()

  useEffect(() => {
    if (entry?.isIntersecting) run()
  })

  return <span ref={ref}>{children}</span>
}
