import { Button, Modal, TextInput } from '@mantine/core'
import { useMutation, useQuery } from '@tanstack/react-query'
import { Link, useSearch } from '@tanstack/react-router'
import { useState, type FormEvent } from 'react'
import type { Key } from '../../api/client'
import * as keys from '../../api/keys'
import { ActionButton } from '../../confirm'
import { MultiSelect, Select, TagsInput } from '../../dropdowns'
import { useFormat } from '../../format'
import { Failed, PageHead, StatusBadge, Loading } from '../../parts'
import { usePermission } from '../../session'
import { useText } from '../../text'
import { useActorLabel } from '../support/names'
import { SecretBox } from './secret'

type Role = 'ADMIN' | 'USER' | 'VIEWER' | 'CHECKOUT' | 'SHOP' | 'CLIENT' | 'MANAGEMENT_RESTRICTED' | 'MANAGEMENT'

const day = 86_400_000

/** API keys. A secret is shown only once, on creation. */
export function Keys() {
  const { t } = useText()
  const f = useFormat()
  const may = usePermission()('access', 'change')
  const all = useSearch({ from: '/in/keys' }).show === 'all'
  const did = useActorLabel()
  const [making, setMaking] = useState(false)
  const [created, setCreated] = useState<Key>()
  const list = useQuery(keys.all)
  const shown = list.data?.data.filter((k) => all || !keys.isExpired(k)).sort((a, b) => Number(keys.isExpired(a)) - Number(keys.isExpired(b)) || b.created_at.localeCompare(a.created_at))
  return (
    <>
      <PageHead title={t.keys} lead={t.keysLead}>{may && <Button onClick={() => setMaking(true)}>{t.newKey}</Button>}</PageHead>
      {list.error && <Failed error={list.error} again={() => void list.refetch()} />}
      <table className="stack">
        <thead><tr><th>{t.name}</th><th>{t.keyMay}</th><th>{t.keyMade}</th><th>{t.state}</th><th><span className="hidden">{t.keys}</span></th></tr></thead>
        <tbody>
          {!list.data && !list.error && <Loading columns={5} rows={3} />}
          {shown?.map((k) => (
            <tr key={k.id}>
              <td className="a1">{k.name || k.app_id}<span className="sub mono">{k.name && k.app_id}</span></td>
              <td className="a2">
                {t.keyRoles[k.role] ?? k.role}
                <span className="sub">{[...(k.scopes ?? []).map((s) => t.keyAreas[s] ?? s), ...(k.networks ? [t.keyFrom(k.networks.join(', '))] : [])].join(' · ')}</span>
                {k.role === 'MANAGEMENT' && <span className="sub">{t.keyRolesHelp.MANAGEMENT}</span>}
              </td>
              <td className="a3">{f.time(k.created_at)}{k.maker_id && <span className="sub">{did({ type: 'staff', id: k.maker_id })}</span>}<span className="sub">{k.last_used_at ? t.keyUsed(f.time(k.last_used_at)) : t.keyNeverUsed}</span></td>
              <td className="a4">
                {keys.isExpired(k) ? <StatusBadge state="ended" /> : <StatusBadge state="running" />}
                <span className="sub">{k.revoked_at ? `${t.keyRevoked} ${f.time(k.revoked_at)}` : k.expires_at && `${t.keyEnds} ${f.time(k.expires_at)}`}</span>
              </td>
              <td className="a5">
                {may && !keys.isExpired(k) && (
                  <div className="acts end">
                    <ActionButton label={t.keyRotate} question={t.keyRotateSure(k.name || k.app_id)} change={keys.rotate(k.id)} then={setCreated} />
                    <ActionButton danger label={t.keyRevoke} question={t.keyRevokeSure(k.name || k.app_id)} change={keys.revoke(k.id)} />
                  </div>
                )}
              </td>
            </tr>
          ))}
        </tbody>
      </table>
      {list.data?.data.some(keys.isExpired) && <p><Link to="/keys" search={{ show: all ? '' : 'all' }}>{all ? t.keysCurrent : t.keysAll}</Link></p>}
      <NewKey open={making} close={() => setMaking(false)} made={(k) => { setMaking(false); setCreated(k) }} />
      <SecretBox id={created?.app_id} secret={created?.app_token} close={() => setCreated(undefined)} />
    </>
  )
}

function NewKey({ open, close, made }: { open: boolean; close: () => void; made: (key: Key) => void }) {
  const { t } = useText()
  const [name, setName] = useState('')
  const [role, setRole] = useState<Role>('SHOP')
  const [scopes, setScopes] = useState<string[]>([])
  const [networks, setNetworks] = useState<string[]>([])
  const [days, setDays] = useState('0')
  const narrow = role !== 'CLIENT'
  const areas = ['ADMIN', 'USER', 'VIEWER'].includes(role)
  const create = useMutation({
    ...keys.create,
    onSuccess: (key) => {
      setName('')
      setScopes([])
      setNetworks([])
      made(key)
    },
  })
  const submit = (e: FormEvent) => {
    e.preventDefault()
    create.mutate({
      name, role,
      ...(areas && scopes.length > 0 && { scopes }),
      ...(narrow && networks.length > 0 && { networks }),
      ...(days !== '0' && { expires_at: new Date(Date.now() + Number(days) * day).toISOString() }),
    })
  }
  return (
    <Modal opened={open} onClose={close} title={t.newKey} centered closeButtonProps={{ 'aria-label': t.close }}>
      <form className="form" onSubmit={submit}>
        <TextInput label={t.keyName} value={name} onChange={(e) => setName(e.currentTarget.value)} autoComplete="off" required data-autofocus />
        <Select label={t.keyMay} data={Object.entries(t.keyRoles).map(([value, label]) => ({ value, label }))} value={role} onChange={(r) => r && setRole(r as Role)} allowDeselect={false} description={t.keyRolesHelp[role]} />
        {areas && <MultiSelect label={t.keyOnlyFor} description={t.keyOnlyForHelp} data={Object.entries(t.keyAreas).map(([value, label]) => ({ value, label }))} value={scopes} onChange={setScopes} searchable nothingFoundMessage={t.nothingFound} />}
        {narrow && <TagsInput label={t.keyNetworks} description={t.keyNetworksHelp} value={networks} onChange={setNetworks} acceptValueOnBlur />}
        <Select label={t.keyEnds} data={[{ value: '0', label: t.keyNever }, ...[30, 90, 365].map((n) => ({ value: String(n), label: t.keyInDays(n) }))]} value={days} onChange={(d) => setDays(d ?? '0')} allowDeselect={false} />
        {create.error && <Failed error={create.error} />}
        <Button type="submit" loading={create.isPending}>{t.newKey}</Button>
      </form>
    </Modal>
  )
}
