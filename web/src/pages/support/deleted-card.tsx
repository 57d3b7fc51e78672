import { useQuery } from '@tanstack/react-query'
import type { ReactNode } from 'react'
import * as codes from '../../api/codes'
import * as find from '../../api/search'
import { useFormat } from '../../format'
import { Failed, PageHead, Section, StatusBadge } from '../../parts'
import { usePermission } from '../../session'
import { useText } from '../../text'
import { cardSuffix, useActorLabel } from './names'
import { Statement } from './statement'

/** A deleted gift card that still appears in past liability. otherwise renders for an unknown ID. */
export function DeletedCard({ id, otherwise }: { id: string; otherwise: ReactNode }) {
  const { t } = useText()
  const f = useFormat()
  const may = usePermission()
  const did = useActorLabel()
  const found = useQuery(find.lookup(id))
  const card = found.data?.data.find(find.isDeleted)
  const life = useQuery({ ...codes.timeline(id, ''), enabled: card !== undefined })
  if (found.error) return <Failed error={found.error} again={() => void found.refetch()} />
  if (!card) return found.data && otherwise
  const end = life.data?.data.find((e) => e.type === 'voucher.deleted')
  const when = end ? t.closing.deletedAt([f.time(end.created_at), did(end.by)].filter(Boolean).join(', ')) : t.closing.deletedWithCampaign
  const deleted = { at: end?.created_at ?? '', who: did(end?.by), why: end ? undefined : t.closing.deletedWithCampaign }
  return (
    <>
      <PageHead title={t.story.card(cardSuffix(id, card.code ?? '…'))} state={<StatusBadge state="ended" word={t.closing.deleted} />} lead={life.data && `${when} ${t.closing.owedNoMore}`} />
      {life.error && <Failed error={life.error} again={() => void life.refetch()} />}
      {may('balances') && life.data && <Section title={t.desk.statement} aside={card.currency}><Statement id={id} code={card.code ?? '…'} currency={card.currency} points={false} made={life.data.data.find((e) => e.type === 'voucher.created')?.created_at} deleted={deleted} /></Section>}
    </>
  )
}
