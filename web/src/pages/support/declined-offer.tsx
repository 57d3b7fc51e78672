import { useQuery } from '@tanstack/react-query'
import { Link } from '@tanstack/react-router'
import * as campaigns from '../../api/campaigns'
import * as codes from '../../api/codes'
import type { components } from '../../api/schema'
import { shortName } from '../../campaign-name'
import { usePermission } from '../../session'
import { CodeName } from './parts'

/** Links to the code and campaign of a decline. Either may have been deleted since, and is then not named. */
export function DeclinedOffer({ decline }: { decline: components['schemas']['Refusal'] }) {
  const may = usePermission()
  const { campaign_id: campaignId = '', voucher_id: codeId = '', code_last_four: lastFour } = decline

  const { data: campaign, isLoading } = useQuery({
    ...campaigns.one(campaignId),
    enabled: campaignId !== '' && may('offers'),
  })
  const isAutomatic = campaign?.campaign_type === 'PROMOTION'
  const hasCodePage = codeId !== '' && may('code') && !isAutomatic

  // A decline stores no part of a short code.
  const { data: voucher } = useQuery({ ...codes.one(codeId), enabled: hasCodePage && !lastFour && !isLoading })
  const code = lastFour ? `…${lastFour}` : (voucher?.code ?? '…')

  const campaignLink = campaign && (
    <Link to="/campaigns/$id" params={{ id: campaign.id }}>
      {shortName(campaign.name)}
    </Link>
  )
  if (isAutomatic) return campaignLink

  return (
    <>
      {hasCodePage ? (
        <Link to="/codes/$id" params={{ id: codeId }}>
          <CodeName id={codeId} code={code} />
        </Link>
      ) : (
        <span className="mono">{code}</span>
      )}
      {campaignLink && <> · {campaignLink}</>}
    </>
  )
}
