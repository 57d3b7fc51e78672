// What the server has of a draft, which another user, another tab or an earlier launch may have changed.
import { Button } from '@mantine/core'
import { useQuery } from '@tanstack/react-query'
import { Link } from '@tanstack/react-router'
import { one } from '../../api/campaigns'
import type { Campaign } from '../../api/client'
import { inProgress } from '../../api/drafts'
import { useFormat } from '../../format'
import { codesOf, formOf, readPrefix, type Form } from '../../offer-form/form'
import { Note, PageHead, stateOf, StatusBadge } from '../../parts'
import { useText } from '../../text'
import { useOnlyCode } from './own-code'

/** The fields of a form that describe the codes which a draft already has. */
export type DraftCodes = Pick<Form, 'kind' | 'count' | 'text' | 'prefix'>

/** Loads a draft and its codes. Those are unknown while isLoading, which includes their generation. */
export function useDraft(id: string | undefined) {
  const f = useFormat()
  const query = useQuery({
    ...one(id ?? ''),
    enabled: Boolean(id),
    refetchInterval: ({ state }) => (state.data?.async_action_id ? 500 : false),
  })

  const campaign = query.data
  const { code, isLoading: isCodeLoading } = useOnlyCode(campaign)
  const isLoading = isCodeLoading || Boolean(campaign?.async_action_id)

  if (!campaign?.vouchers_count || isLoading) return { query, isLoading, codes: undefined }

  const { kind, prefix } = formOf(campaign, f)
  const isTyped = kind === 'each' && code !== undefined && !looksGenerated(code, campaign)
  const codes: DraftCodes = {
    kind: isTyped ? 'shared' : kind,
    count: String(campaign.vouchers_count),
    text: code ?? '',
    prefix,
  }

  return { query, isLoading, codes }
}

function looksGenerated(code: string, campaign: Campaign): boolean {
  const pattern = campaign.voucher?.code_config?.pattern ?? '############'

  return code.length === pattern.length && code.startsWith(pattern.split('#')[0] ?? '')
}

/** Reports whether a form asks for other codes than those that exist. */
export function wantsOtherCodes(form: Form, codes: DraftCodes): boolean {
  if (form.kind === 'shared') return form.text.trim().toUpperCase() !== codes.text.toUpperCase()

  const hasSameCount = codesOf(form) === Number(codes.count)

  return form.kind !== codes.kind || !hasSameCount || readPrefix(form.prefix) !== readPrefix(codes.prefix)
}

export function CodesReplaced({ codes, keep }: { codes: DraftCodes; keep: () => void }) {
  const { t } = useText()

  const action = (
    <Button variant="default" onClick={keep}>
      {t.plan.keepCodes}
    </Button>
  )

  return (
    <Note tone="warn" action={action}>
      {codes.kind === 'shared' ? t.plan.replacesCode(codes.text) : t.plan.replacesCodes(Number(codes.count))}
    </Note>
  )
}

export function DraftEdited({ id }: { id: string }) {
  const { t } = useText()

  const reload = () => {
    inProgress.forget(id)
    location.reload()
  }

  const action = (
    <Button variant="default" onClick={reload}>
      {t.plan.reloadDraft}
    </Button>
  )

  return (
    <Note tone="warn" action={action}>
      {t.plan.draftEdited}
    </Note>
  )
}

/** Takes the place of the wizard once its draft has been launched. */
export function Launched({ campaign }: { campaign: Campaign }) {
  const { t } = useText()

  const crumb = (
    <Link to="/campaigns" search={{ q: '', page: 1 }}>
      {t.campaigns}
    </Link>
  )
  const action = (
    <Button renderRoot={(props) => <Link to="/campaigns/$id" params={{ id: campaign.id }} {...props} />}>
      {t.plan.toCampaign}
    </Button>
  )

  return (
    <>
      <PageHead crumb={crumb} title={campaign.name} state={<StatusBadge state={stateOf(campaign)} />} />
      <Note action={action}>{t.plan.launched}</Note>
    </>
  )
}
