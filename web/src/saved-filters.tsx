import { Button, Checkbox, Menu, Modal, TextInput } from '@mantine/core'
import { useDisclosure } from '@mantine/hooks'
import { IconBookmark, IconTrash } from '@tabler/icons-react'
import { useMutation, useQuery } from '@tanstack/react-query'
import { useRouter } from '@tanstack/react-router'
import { useState, type FormEvent } from 'react'
import { chosenProject } from './api/client'
import * as filters from './api/filters'
import { Failed, Note } from './parts'
import { useText } from './text'

/** Personal and shared saved filters. A filter is the list's query string. */
export function SavedFilters({ list }: { list: string }) {
  const { t } = useText()
  const router = useRouter()
  const [naming, box] = useDisclosure(false)
  const [name, setName] = useState('')
  const [shared, setShared] = useState(false)
  const project = chosenProject()
  const found = useQuery(filters.of(project))
  const save = useMutation({ ...filters.save, onSuccess: box.close })
  const forget = useMutation({ ...filters.forget, onError: () => found.refetch() })
  const open = () => {
    save.reset()
    setName('')
    setShared(false)
    box.open()
  }
  const here = found.data?.data.filter((f) => f.list === list) ?? []
  // Names are unique among personal filters, and among shared ones.
  const replaces = (save.isIdle || save.isError) && here.some((f) => f.mine && f.shared === shared && f.name === name.trim())
  const submit = (e: FormEvent) => {
    e.preventDefault()
    const query = new URLSearchParams(location.search)
    for (const place of ['cursor', 'page']) query.delete(place)
    save.mutate({ project, name, list, query: query.toString(), shared })
  }
  return (
    <>
      <Menu position="bottom-end" width={280}>
        <Menu.Target><Button variant="default" leftSection={<IconBookmark size={16} stroke={1.6} aria-hidden="true" />}>{t.filters.saved}</Button></Menu.Target>
        <Menu.Dropdown>
          {here.length === 0 && <Menu.Label>{t.filters.none}</Menu.Label>}
          {here.map((f) => <Menu.Item key={f.id} onClick={() => router.history.push(`${location.pathname}${f.query && `?${f.query}`}`)}>{f.name}{f.shared && <span className="sub dim">{t.filters.shared}</span>}</Menu.Item>)}
          <Menu.Divider />
          <Menu.Item onClick={open}>{t.filters.save}</Menu.Item>
          {here.filter((f) => f.mine).map((f) => <Menu.Item key={f.id} color="red" leftSection={<IconTrash size={16} aria-hidden="true" />} onClick={() => forget.mutate(f.id)}>{t.filters.forget(f.name)}</Menu.Item>)}
        </Menu.Dropdown>
      </Menu>
      {forget.error && <Failed error={forget.error} />}
      <Modal opened={naming} onClose={box.close} title={t.filters.save} closeButtonProps={{ 'aria-label': t.close }}>
        <form className="form" onSubmit={submit}>
          <TextInput label={t.name} value={name} maxLength={100} onChange={(e) => setName(e.currentTarget.value)} required autoComplete="off" data-autofocus />
          <Checkbox label={t.filters.share} checked={shared} onChange={(e) => setShared(e.currentTarget.checked)} />
          {replaces && <Note tone="warn">{t.filters.taken(name.trim())}</Note>}
          {save.error && <Failed error={save.error} />}
          <div className="acts end">
            <Button variant="default" onClick={box.close}>{t.cancel}</Button>
            <Button type="submit" loading={save.isPending} disabled={!name.trim()}>{replaces ? t.filters.replace : t.save}</Button>
          </div>
        </form>
      </Modal>
    </>
  )
}
