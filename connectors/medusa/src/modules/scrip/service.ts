import type { Knex } from '@medusajs/framework/mikro-orm/knex'
import type { Logger } from '@medusajs/framework/types'
import { ContainerRegistrationKeys, MedusaService } from '@medusajs/framework/utils'
import { optionsFromEnv, Scrip } from '../../connector'
import { ScripCart } from './models/cart'
import { ScripOutbox } from './models/outbox'
import { ScripValue } from './models/value'
import { type Settings, settingsOf } from './options'
import { Tables } from './tables'

interface Dependencies {
  [ContainerRegistrationKeys.LOGGER]: Logger
  [ContainerRegistrationKeys.PG_CONNECTION]: Knex
}

export default class ScripService extends MedusaService({ ScripCart, ScripOutbox, ScripValue }) {
  readonly settings: Settings
  readonly client: Scrip
  readonly tables: Tables

  constructor(dependencies: Dependencies, options: unknown) {
    super(dependencies)
    const logger = dependencies[ContainerRegistrationKeys.LOGGER]
    const env = optionsFromEnv()
    this.settings = settingsOf(options)
    const { url = env.url, appId = env.appId, token = env.token, timeoutMs, pauseMs, requireReservation } = this.settings
    const codesInUse = (id: string) => this.tables.codesInUse(id)
    this.client = new Scrip({ url, appId, token, timeoutMs, pauseMs, requireReservation, codesInUse, log: (level, text) => logger[level](text) })
    this.tables = new Tables(dependencies[ContainerRegistrationKeys.PG_CONNECTION])
  }
}
