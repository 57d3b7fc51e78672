import { Button } from '@mantine/core'
import { useMutation } from '@tanstack/react-query'
import { useRef } from 'react'
import * as campaigns from '../../api/campaigns'
import type { Campaign } from '../../api/client'
import { useFormat } from '../../format'
import { Failed, Note } from '../../parts'
import { usePermission } from '../../session'
import { useText } from '../../text'
import { CampaignPicker } from './campaign-picker'
import { blank, isPlain, type Form } from '../../offer-form/form'

const names = ['welcome', 'season', 'sorry', 'cart', 'cards'] as const

/** Prefills the form from a template or an existing campaign. */
export function Templates({ name, take, copy }: { name: string; take: (form: Form) => void; copy: (c: Campaign) => void }) {
  const { t } = useText()
  const f = useFormat()
  const may = usePermission()
  const given = useRef('') // the name of a copy
  const former = useMutation({
    ...campaigns.copySource,
    onSuccess: (c) => {
      if (!isPlain(c)) return
      given.current = t.o.copyOf(c.name)
      copy(c)
    },
  })
  const typed = [given.current, ...names.map((one) => t.o.templates[one])].includes(name.trim()) ? '' : name.trim()
  const forms: Record<(typeof names)[number], Partial<Form>> = {
    welcome: { kind: 'shared', off: '10 %', capped: 'no', uses: 'ever', person: 'some', personSome: '1', ends: 'never', text: t.o.templates.welcomeCode },
    season: { kind: 'shared', off: '20 %', capped: 'no', uses: 'ever', person: 'ever', ends: 'at' },
    sorry: { kind: 'each', off: f.typed(500), uses: 'once', person: 'ever', budgeted: 'no', ends: 'never', count: '100' },
    cart: { kind: 'promotion', off: '10 %', capped: 'no', uses: 'ever', person: 'ever', ends: 'at' },
    cards: { offer: 'cards', kind: 'cards', off: f.field(2500), ends: 'never', count: '100' },
  }
  const begin = (one: (typeof names)[number]) => {
    former.reset()
    take({ ...blank, ...forms[one], name: typed || t.o.templates[one] })
  }
  return (
    <fieldset className="templates">
      <legend>{t.o.templates.title}</legend>
      <div className="acts">
        {names.filter((one) => one !== 'cards' || may('balances', 'change')).map((one) => (
          <Button key={one} variant="default" onClick={() => begin(one)}>{t.o.templates[one]}</Button>
        ))}
      </div>
      <CampaignPicker value="" label={t.o.templates.former} onPick={(id) => id && former.mutate(id)} />
      {former.data && !isPlain(former.data) && <Note>{t.o.templates.notThis(former.data.name)}</Note>}
      {former.error && <Failed error={former.error} />}
    </fieldset>
  )
}
