import { root } from '../../api/client'
import { codesOf, createOf, type Amount, type Form } from '../../offer-form/form'

// Quotes a shell argument.
const quoted = (text: string) => `'${text.replaceAll("'", `'\\''`)}'`

/** Returns the commands that create the campaign and its codes, and start it. */
export function apiCall(form: Form, zone: string, amount: Amount): string {
  const body = createOf(form, zone, amount)
  const name = encodeURIComponent(body.name)
  const call = (path: string, json?: object) =>
    `curl -sS --fail-with-body ${quoted(`${root}v1/${path}`)} \\\n  -H "X-App-Id: $SCRIP_APP_ID" -H "X-App-Token: $SCRIP_APP_TOKEN" \\\n  ${json ? `--json ${quoted(JSON.stringify(json, null, 2))}` : '-X POST'}`
  const count = codesOf(form)
  return [
    call('campaigns', body),
    ...(form.kind === 'shared' ? [call(`campaigns/${name}/vouchers/${encodeURIComponent(form.text.trim() || 'CODE')}`, {})] : count > 0 ? [call(`campaigns/${name}/vouchers?vouchers_count=${count}`, {})] : []),
    call(`campaigns/${name}/enable`),
  ].join('\n\n')
}
