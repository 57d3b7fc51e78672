import { Button } from '@mantine/core'
import { useRef, useState, type MouseEvent } from 'react'
import type { Campaign } from '../../api/client'
import * as promotions from '../../api/promotions'
import type { Tier } from '../../api/promotions'
import { ActionButton } from '../../confirm'
import { Note, Section, stateOf, StatusBadge } from '../../parts'
import { useServerMessage } from '../../server-message'
import { usePermission } from '../../session'
import { useText } from '../../text'
import { useOutdates } from '../approvals/outdates'
import { AddTier, EditTier } from './tier-dialog'
import { tierRules, tiersOf } from './tier-form'
import { useTierLabel } from './tier-label'
import { TierSwitch } from './tier-switch'
import './promotions.css'

/** Lists a promotion's tiers, with the actions that change them. */
export function Tiers({ campaign }: { campaign: Campaign }) {
  const { t } = useText()
  const canEdit = usePermission()('offers', 'change')
  const label = useTierLabel()
  const translate = useServerMessage()
  const outdates = useOutdates()(campaign.id)
  const [edited, setEdited] = useState<Tier | 'new'>()
  const [saved, setSaved] = useState<Tier>()
  const opener = useRef<HTMLElement>(null)

  const open = (tier: Tier | 'new') => (e: MouseEvent<HTMLElement>) => {
    opener.current = e.currentTarget
    setSaved(undefined)
    setEdited(tier)
  }

  const onClose = () => {
    setEdited(undefined)
    opener.current?.focus()
  }

  const onSaved = (tier: Tier) => {
    setSaved(tier)
    onClose()
  }

  const tiers = tiersOf(campaign)
  const dialog = { campaign, onClose, onSaved }

  return (
    <div className="tiers">
      <Section title={t.tiers.title} aside={!campaign.sale && t.tiers.onePerCart}>
        <ul className="life">
          {tiers.map((tier) => (
            <li key={tier.id}>
              <div className="grow">
                <b>{tier.name}</b> {stateOf(tier) !== 'running' && <StatusBadge state={stateOf(tier)} />}
                <span className="sub">{label(tier, tierRules(tier))}</span>
              </div>
              {canEdit && (
                <div className="acts">
                  <Button variant="default" aria-label={`${t.tiers.edit}: ${tier.name}`} onClick={open(tier)}>
                    {t.tiers.edit}
                  </Button>
                  {(tiers.length > 1 || !tier.active) && <TierSwitch tier={tier} />}
                  {tiers.length > 1 && (
                    <ActionButton
                      danger
                      label={t.remove}
                      about={tier.name}
                      question={`${t.tiers.confirmDelete(tier.name)} ${outdates}`}
                      change={promotions.removeTier(tier.id)}
                    />
                  )}
                </div>
              )}
            </li>
          ))}
        </ul>
        {saved && <Note tone="ok">{t.p.saved}</Note>}
        {saved?.notices?.map((notice) => (
          <Note key={notice} tone="warn">
            {translate(notice)}
          </Note>
        ))}
        {canEdit && (
          <Button variant="default" mt={12} onClick={open('new')}>
            {t.tiers.add}
          </Button>
        )}
      </Section>
      {edited && (edited === 'new' ? <AddTier {...dialog} /> : <EditTier {...dialog} tier={edited} />)}
    </div>
  )
}
