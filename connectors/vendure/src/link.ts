import { Inject, Injectable } from '@nestjs/common'
import { Logger } from '@vendure/core'
import { optionsFromEnv, Scrip } from './connector'
import { LOG, OPTIONS, type ScripPluginOptions } from './options'
import { ScripStore } from './store'

/** The minor versions whose internal methods have been tested. */
const KNOWN_VERSIONS = ['3.7', '3.8', '3.9']

export function whyNotFor(version: string): string | undefined {
  if (KNOWN_VERSIONS.some((known) => version.startsWith(`${known}.`))) return undefined
  return `This plugin supports Vendure ${new Intl.ListFormat('en-GB').format(KNOWN_VERSIONS)}, but the shop runs ${version}. Install a newer plugin.`
}

/** The process's Scrip client, and whether the plugin is enabled. */
@Injectable()
export class Link {
  readonly scrip: Scrip
  /** Why the plugin is disabled, if it is. */
  off: string | undefined = 'The shop has not finished starting.'

  constructor(@Inject(OPTIONS) { url, appId, token, timeoutMs, pauseMs, requireReservation }: ScripPluginOptions, store: ScripStore) {
    const env = optionsFromEnv()
    const log = (level: 'warn' | 'error', text: string) => Logger[level](text, LOG)
    const address = { url: url ?? env.url, appId: appId ?? env.appId, token: token ?? env.token }
    this.scrip = new Scrip({ ...address, timeoutMs, pauseMs, requireReservation, log, codesInUse: (code) => store.codesInUse(code) })
  }
}
