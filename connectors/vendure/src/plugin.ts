import type { OnApplicationBootstrap, OnModuleDestroy } from '@nestjs/common'
import { Logger, PluginCommonModule, type Type, VENDURE_VERSION, VendurePlugin } from '@vendure/core'
import { AdminResolver, adminSchema, manageScrip, NoticeResolver, shopSchema } from './api'
import { Baskets } from './basket'
import { Cancellations } from './cancellations'
import { Catalog } from './catalog'
import { Checkout } from './checkout'
import { Codes } from './codes'
import { ScripCart, ScripOutboxRow, ScripValue } from './entities'
import { Follower } from './follower'
import { giftCardHandler } from './gift-card.handler'
import { GiftCards } from './gift-cards'
import { GiftStock } from './gift-stock'
import { Gifts } from './gifts'
import { History } from './history'
import { Link, whyNotFor } from './link'
import { ScripTables1798243200000 } from './migration'
import { LOG, OPTIONS, type ScripPluginOptions } from './options'
import { PaymentIntents } from './payment-intents'
import { PriceResolver } from './prices'
import { Pricing } from './pricing'
import { ShopReader } from './reader'
import { ScripStore } from './store'

/**
 * Codes, free shipping, gifts and gift cards of Scrip in the checkout.
 *
 * @example
 * plugins: [ScripPlugin.init()]
 */
@VendurePlugin({
  imports: [PluginCommonModule],
  entities: [ScripCart, ScripOutboxRow, ScripValue],
  providers: [
    { provide: OPTIONS, useFactory: () => ScripPlugin.options },
    Link, ScripStore, Baskets, Catalog, Pricing, Codes, Gifts, GiftStock, GiftCards, Checkout, PaymentIntents, Cancellations, ShopReader, Follower, History,
  ],
  adminApiExtensions: { schema: adminSchema, resolvers: [AdminResolver, NoticeResolver] },
  shopApiExtensions: { schema: shopSchema, resolvers: [NoticeResolver, PriceResolver] },
  dashboard: './dashboard/index.tsx',
  // Vendure does not start outside this range. On an untested version, the shop should run with the plugin disabled.
  compatibility: '>=3.0.0',
  configuration(config) {
    const { paymentOptions, authOptions, dbConnectionOptions } = config
    // Vendure runs this once for the migrations and once more for the start, on the same lists.
    paymentOptions.paymentMethodHandlers = [...new Set([...paymentOptions.paymentMethodHandlers, giftCardHandler])]
    authOptions.customPermissions = [...new Set([...authOptions.customPermissions, manageScrip])]
    const migrations = [...new Set([...Object.values(dbConnectionOptions.migrations ?? []), ScripTables1798243200000])]
    Object.assign(dbConnectionOptions, { migrations })
    return config
  },
})
export class ScripPlugin implements OnApplicationBootstrap, OnModuleDestroy {
  static options: ScripPluginOptions = {}

  static init(options: ScripPluginOptions = {}): Type<ScripPlugin> {
    ScripPlugin.options = options
    return ScripPlugin
  }

  constructor(
    private readonly link: Link,
    private readonly store: ScripStore,
    private readonly pricing: Pricing,
    private readonly codes: Codes,
    private readonly gifts: Gifts,
    private readonly checkout: Checkout,
    private readonly intents: PaymentIntents,
    private readonly cancellations: Cancellations,
    private readonly follower: Follower,
    private readonly history: History,
  ) {}

  async onApplicationBootstrap(): Promise<void> {
    this.link.off = whyNotFor(VENDURE_VERSION)
    if (!this.link.off && !(await this.store.hasTables())) this.link.off = 'Its tables are missing. Run the migrations and restart the shop.'
    if (this.link.off) {
      Logger.error(`The Scrip plugin is disabled; the shop is running without Scrip codes and gift cards. ${this.link.off}`, LOG)
      return
    }
    for (const part of [this.pricing, this.codes, this.gifts, this.checkout, this.intents, this.cancellations, this.follower]) part.install()
    await this.history.install()
  }

  async onModuleDestroy(): Promise<void> {
    await this.follower.outbox.stop()
  }
}
