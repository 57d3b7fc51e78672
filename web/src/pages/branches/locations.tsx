import { Button, Checkbox, Modal, NativeSelect, TextInput } from '@mantine/core'
import { useMutation, useQuery } from '@tanstack/react-query'
import { useState, type FormEvent, type ReactNode } from 'react'
import * as branches from '../../api/branches'
import type { Branch, Till } from '../../api/branches'
import * as keys from '../../api/keys'
import * as team from '../../api/team'
import { MultiSelect } from '../../dropdowns'
import { Failed, Section } from '../../parts'
import { usePermission } from '../../session'
import { useText } from '../../text'

type Edited = { branch: Branch | undefined } | { till: Till | undefined; inBranch: string }
type Choice = { value: string; label: string }

/** Stores and registers. Register assignments require access to keys and the team. */
export function Locations() {
  const { t } = useText()
  const may = usePermission()
  const [edited, edit] = useState<Edited>()
  const list = useQuery(branches.all)
  const tills = useQuery({ ...branches.tills, enabled: may('access') })
  const members = useQuery({ ...team.all, enabled: may('access') })
  const programs = useQuery({ ...keys.all, enabled: may('access') })
  const cashiers = (members.data?.data ?? []).map((m) => ({ value: m.id, label: m.name || m.email }))
  const ofKeys = (programs.data?.data ?? []).map((k) => ({ value: k.id, label: k.name || k.id }))
  const changes = may('access', 'change')
  const named = (place: Branch | Till) => <>{place.name}{place.source_id && <span className="dim"> · {place.source_id}</span>}{!place.active && <span className="dim"> · {t.br.closed}</span>}</>
  const at = (till: Till) => [...cashiers, ...ofKeys].filter((c) => till.member_ids.includes(c.value) || till.key_ids.includes(c.value)).map((c) => c.label).join(', ')
  const close = () => edit(undefined)
  return (
    <Section title={may('access') ? t.br.list : t.br.listBranches}>
      {[list, tills, members, programs].map((q, i) => q.error && <Failed key={i} error={q.error} again={() => void q.refetch()} />)}
      {list.data?.length === 0 && <p className="dim pad">{t.br.none}</p>}
      <ul className="life places">
        {list.data?.flatMap((branch) => [
          <li key={branch.id}>
            <span className="grow strong">{named(branch)}</span>
            {changes && (
              <div className="acts">
                <Button variant="default" aria-label={t.br.addTillTo(branch.name)} onClick={() => edit({ till: undefined, inBranch: branch.id })}>{t.br.addTill}</Button>
                <Button variant="default" aria-label={t.br.changeIt(branch.name)} onClick={() => edit({ branch })}>{t.br.change}</Button>
              </div>
            )}
          </li>,
          ...(tills.data ?? []).filter((till) => till.branch_id === branch.id).map((till) => (
            <li key={till.id} className="of-till">
              <span className="grow">{named(till)}<span className="sub">{at(till) || t.br.nobody}</span></span>
              {changes && <Button variant="default" aria-label={t.br.changeIt(`${branch.name}, ${till.name}`)} onClick={() => edit({ till, inBranch: branch.id })}>{t.br.change}</Button>}
            </li>
          )),
        ])}
      </ul>
      {changes && <div className="more"><Button variant="default" onClick={() => edit({ branch: undefined })}>{t.br.addBranch}</Button></div>}
      {Boolean(list.data?.length) && <p className="sub">{t.br.atCampaigns}</p>}
      {edited && 'branch' in edited && <EditBranch branch={edited.branch} others={list.data ?? []} close={close} />}
      {edited && 'till' in edited && <EditTill {...edited} others={tills.data ?? []} all={list.data ?? []} cashiers={cashiers} keys={ofKeys} close={close} />}
    </Section>
  )
}

function EditBranch({ branch, others, close }: { branch: Branch | undefined; others: Branch[]; close: () => void }) {
  const { t } = useText()
  const save = useMutation({ ...branches.save(branch?.id), onSuccess: close })
  return <Edit title={t.br.addBranch} was={branch} others={others} beside={others} close={close} saving={save} onSave={save.mutate}>{!branch && others.length > 0 && <p className="dim">{t.br.newHasNone}</p>}</Edit>
}

type TillProps = { till: Till | undefined; inBranch: string; others: Till[]; all: Branch[]; cashiers: Choice[]; keys: Choice[]; close: () => void }

function EditTill({ till, inBranch, others, all, cashiers, keys: programs, close }: TillProps) {
  const { t } = useText()
  const still = (ids: string[] | undefined, there: Choice[]) => (ids ?? []).filter((id) => there.length === 0 || there.some((c) => c.value === id))
  const [more, setMore] = useState({ branch_id: inBranch, member_ids: still(till?.member_ids, cashiers), key_ids: still(till?.key_ids, programs) })
  const save = useMutation({ ...branches.saveTill(till?.id), onSuccess: close })
  /** Each belongs to one register. The list opens upward to keep Save visible. */
  const offering = (choices: Choice[]) => ({
    comboboxProps: { position: 'top' as const },
    data: choices.map((c) => {
      const at = others.find((other) => other.id !== till?.id && [...(other.member_ids ?? []), ...(other.key_ids ?? [])].includes(c.value))
      return at ? { ...c, label: t.br.atTill(c.label, at.name), disabled: true } : c
    }),
  })
  return (
    <Edit title={t.br.addTill} was={till} others={others} beside={others.filter((other) => other.branch_id === more.branch_id)} close={close} saving={save} onSave={(values) => save.mutate({ ...values, ...more })}>
      <NativeSelect label={t.br.branch} data={all.map((b) => ({ value: b.id, label: b.name }))} value={more.branch_id} onChange={(e) => setMore({ ...more, branch_id: e.currentTarget.value })} />
      <MultiSelect label={t.br.cashiers} description={t.br.cashiersHelp} searchable {...offering(cashiers)} value={more.member_ids} onChange={(ids) => setMore({ ...more, member_ids: ids })} nothingFoundMessage={t.nothingFound} />
      <MultiSelect label={t.br.keys} description={t.br.keysHelp} searchable {...offering(programs)} value={more.key_ids} onChange={(ids) => setMore({ ...more, key_ids: ids })} nothingFoundMessage={t.nothingFound} />
    </Edit>
  )
}

type Common = {
  title: string; was: Branch | Till | undefined; others: (Branch | Till)[]; /** Siblings whose names must differ. */ beside: (Branch | Till)[]; close: () => void; children?: ReactNode
  saving: { error: unknown; isPending: boolean }; onSave: (said: { name: string; source_id?: string; active: boolean }) => void
}

/** The form shared by stores and registers. */
function Edit({ title, was, others, beside, close, saving, onSave, children }: Common) {
  const { t } = useText()
  const [name, setName] = useState(was?.name ?? '')
  const [number, setNumber] = useState(was?.source_id ?? '')
  const [active, setActive] = useState(was?.active ?? true)
  // The server would treat a duplicate number as an update.
  const taken = saving.isPending ? false : others.some((other) => other.id !== was?.id && other.source_id === number.trim())
  const named = !saving.isPending && name !== was?.name && beside.some((other) => other.id !== was?.id && other.name.toLowerCase() === name.trim().toLowerCase())
  const submit = (e: FormEvent) => {
    e.preventDefault()
    if (!taken && !named) onSave({ name: name.trim(), active, ...(number.trim() && { source_id: number.trim() }) })
  }
  return (
    <Modal opened onClose={close} centered title={was ? t.br.changeIt(was.name) : title} closeButtonProps={{ 'aria-label': t.close }}>
      <form className="form" onSubmit={submit}>
        <TextInput label={t.name} value={name} onChange={(e) => setName(e.currentTarget.value)} maxLength={100} error={named && t.br.nameTaken} required data-autofocus autoComplete="off" />
        <TextInput label={t.br.number} description={t.br.numberHelp} value={number} onChange={(e) => setNumber(e.currentTarget.value)} maxLength={100} required={Boolean(was?.source_id)} error={taken && t.br.numberTaken} autoComplete="off" />
        {children}
        {was && <Checkbox label={t.br.open} description={t.br.openHelp} checked={active} onChange={(e) => setActive(e.currentTarget.checked)} />}
        {saving.error != null && <Failed error={saving.error} />}
        <div className="acts end"><Button variant="default" onClick={close}>{t.cancel}</Button><Button type="submit" loading={saving.isPending}>{t.save}</Button></div>
      </form>
    </Modal>
  )
}
