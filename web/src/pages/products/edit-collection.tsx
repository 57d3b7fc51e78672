import { Button, Checkbox, Modal, TextInput } from '@mantine/core'
import { useDebouncedValue } from '@mantine/hooks'
import { useMutation, useQuery } from '@tanstack/react-query'
import { useState, type FormEvent } from 'react'
import { useChoices } from '../../api/choices'
import * as collections from '../../api/collections'
import * as products from '../../api/products'
import type { components } from '../../api/schema'
import { NumberPager } from '../../list'
import { Failed } from '../../parts'
import { Picker } from '../../picker'
import { useText } from '../../text'
import { targetOption, useTargetName } from './targets'

type Collection = components['schemas']['ProductCollection']

/** Renames a collection, and edits the products of a static one. */
export function EditCollection({ collection, close }: { collection: Collection; close: () => void }) {
  const { t } = useText()
  const [name, setName] = useState(collection.name)
  const [added, setAdded] = useState<string[]>([])
  const [removed, setRemoved] = useState<string[]>([])
  const choices = useChoices(products.choices)
  const nameOf = useTargetName()
  const save = useMutation({ ...collections.update(collection.id), onSuccess: close })

  const members = new Set(collection.products?.map(({ id }) => id))
  const isEmptied = save.error instanceof collections.EmptyCollection

  const submit = (event: FormEvent) => {
    event.preventDefault()
    save.mutate({ name: name.trim(), added, removed })
  }

  return (
    <Modal opened onClose={close} centered title={t.g.editCollection} closeButtonProps={{ 'aria-label': t.close }}>
      <form className="form" onSubmit={submit}>
        <TextInput
          label={t.name}
          value={name}
          onChange={(e) => setName(e.currentTarget.value)}
          error={name.trim() === '' && t.g.badValue}
          description={name.trim() !== collection.name && t.g.renameWarning}
          maxLength={255}
          required
          data-autofocus
        />
        {collection.type === 'STATIC' ? (
          <>
            <Picker
              multiple
              label={t.g.addProducts}
              choices={choices}
              options={choices.items.filter(({ id }) => !members.has(id)).map(targetOption)}
              labelOf={nameOf}
              value={added}
              onChange={setAdded}
              error={isEmptied && added.length === 0 && t.g.needsPick}
              maxDropdownHeight={160}
            />
            <Members collectionId={collection.id} removed={removed} onChange={setRemoved} />
            <p className="dim small">{t.g.editEffect}</p>
          </>
        ) : (
          <p className="dim small">{t.g.filterByApi}</p>
        )}
        {save.error && !isEmptied && <Failed error={save.error} />}
        <div className="acts end">
          <Button type="submit" loading={save.isPending}>
            {t.save}
          </Button>
        </div>
      </form>
    </Modal>
  )
}

type MembersProps = { collectionId: string; removed: string[]; onChange: (removed: string[]) => void }

/** The server searches and pages the members, because there can be 20,000. */
function Members({ collectionId, removed, onChange }: MembersProps) {
  const { t } = useText()
  const nameOf = useTargetName()
  const [typed, setTyped] = useState('')
  const [search] = useDebouncedValue(typed.trim(), 200)
  const [page, setPage] = useState(1)
  const list = useQuery(collections.members(collectionId, search, page))

  const type = (text: string) => {
    setTyped(text)
    setPage(1)
  }
  const toggle = (id: string) =>
    onChange(removed.includes(id) ? removed.filter((other) => other !== id) : [...removed, id])

  return (
    <>
      <TextInput
        type="search"
        label={t.g.pick}
        description={t.g.clearToRemove}
        placeholder={t.g.searchProducts}
        value={typed}
        onChange={(e) => type(e.currentTarget.value)}
        onKeyDown={(e) => e.key === 'Enter' && e.preventDefault()}
      />
      {list.error && <Failed error={list.error} again={() => void list.refetch()} />}
      {list.data?.data.length === 0 && <p className="dim">{t.nothingFound}</p>}
      {list.data?.data.map(({ id }) => (
        <Checkbox key={id} label={nameOf(id)} checked={!removed.includes(id)} onChange={() => toggle(id)} />
      ))}
      <NumberPager page={page} size={collections.membersPerPage} total={list.data?.total} go={setPage} />
    </>
  )
}
