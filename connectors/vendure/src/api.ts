// GraphQL extensions: the admin page's data, and decline notices for storefronts.
import { Inject } from '@nestjs/common'
import { Args, Mutation, Parent, Query, ResolveField, Resolver } from '@nestjs/graphql'
import { DEFAULT_CHANNEL_CODE } from '@vendure/common/lib/shared-constants'
import {
  Allow, Channel, Ctx, ForbiddenError, InternalServerError, Order, PermissionDefinition, RequestContext, TransactionalConnection, UserInputError,
} from '@vendure/core'
import { parse } from 'graphql'
import { In } from 'typeorm'
import { Baskets, hasCode } from './basket'
import { Catalog } from './catalog'
import type { Refusal } from './connector'
import { Follower } from './follower'
import { History } from './history'
import { Link } from './link'
import { appliesPromotions, OPTIONS, type ScripPluginOptions } from './options'
import { pricesSchema } from './prices'
import { ScripStore } from './store'

export const manageScrip = new PermissionDefinition({
  name: 'ManageScrip',
  description: 'View the Scrip page, retry orders and import history',
})

const notices = `
  "A Scrip code on the order that currently gives no discount."
  type ScripNotice { code: String!, key: String!, "A message for the customer." message: String! }
  extend type Order { scripNotices: [ScripNotice!]! }
`

export const shopSchema = parse(notices + pricesSchema)

export const adminSchema = parse(`${notices}
  type ScripFinding { level: String!, key: String!, text: String! }
  type ScripProject { name: String!, currency: String! }
  type ScripConnection { ok: Boolean!, url: String, consoleUrl: String, millis: Float, project: ScripProject, findings: [ScripFinding!]! }
  type ScripProblem { orderId: ID, orderCode: String!, waiting: Boolean!, attempts: Int!, problem: String! }
  type ScripOutbox { waiting: Int!, problems: [ScripProblem!]!, totalProblems: Int! }
  type ScripSale { id: String!, orderId: ID, orderCode: String!, code: String!, amount: Money!, currency: String!, message: String! }
  type ScripSales { items: [ScripSale!]!, totalItems: Int! }
  type ScripCount { sent: Int!, failed: Int!, done: Boolean! }
  type ScripProgress { done: Boolean!, problem: String, customers: ScripCount!, products: ScripCount!, orders: ScripCount! }
  extend type Query {
    scripConnection: ScripConnection!
    scripOutbox(skip: Int! = 0): ScripOutbox!
    "The most recent open entries."
    scripSoldBeyondLimit: ScripSales!
    scripBroughtAlong: ScripProgress!
  }
  extend type Mutation {
    "Retries rejected requests and dismisses the warnings of an order."
    retryScripOrder(orderCode: String!): Boolean!
    bringAlongToScrip: ScripProgress!
  }
`)

const PAGE = 50
const STAFF_WAIT_MILLIS = 5000

interface Sale { id: string; order_source_id: string; code: string; amount: number; currency: string; message: string }

@Resolver('Order')
export class NoticeResolver {
  constructor(private readonly link: Link, private readonly store: ScripStore) {}

  @ResolveField()
  async scripNotices(@Ctx() ctx: RequestContext, @Parent() order: Order): Promise<Refusal[]> {
    if (this.link.off || order.couponCodes.length === 0) return []
    return (await this.store.cart(ctx, order))?.quote?.refused.filter(({ code }) => hasCode(order.couponCodes, code)) ?? []
  }
}

@Resolver()
export class AdminResolver {
  constructor(
    private readonly connection: TransactionalConnection,
    private readonly link: Link,
    private readonly store: ScripStore,
    private readonly baskets: Baskets,
    private readonly follower: Follower,
    private readonly history: History,
    private readonly catalog: Catalog,
    @Inject(OPTIONS) private readonly options: ScripPluginOptions,
  ) {}

  @Query()
  @Allow(manageScrip.Permission)
  async scripConnection(@Ctx() ctx: RequestContext) {
    if (this.link.off) return { ok: false, findings: [{ level: 'error', key: 'switched_off', text: `The plugin is disabled. ${this.link.off}` }] }
    this.admit(ctx)
    const channels = await this.connection.getRepository(ctx, Channel).find()
    return this.link.scrip.check({
      currencies: [...new Set(channels.flatMap((one) => [one.defaultCurrencyCode, ...(one.availableCurrencyCodes ?? [])]))],
      automaticPromotions: appliesPromotions(this.options),
      catalogFields: this.options.catalogMetadata ? await this.catalog.fields(ctx) : undefined,
    })
  }

  @Query()
  @Allow(manageScrip.Permission)
  async scripOutbox(@Ctx() ctx: RequestContext, @Args() { skip }: { skip: number }) {
    this.admit(ctx)
    const [rows, totalProblems] = await this.store.withProblem(Math.max(skip, 0), PAGE)
    const ids = await this.idsOf(ctx, rows.map((row) => row.ref))
    const problems = rows.map(({ ref, marks, done, attempts, problem }) => ({ orderId: ids.get(ref), orderCode: ref, waiting: marks > done, attempts, problem }))
    return { waiting: await this.store.countWaiting(), problems, totalProblems }
  }

  @Query()
  @Allow(manageScrip.Permission)
  async scripSoldBeyondLimit(@Ctx() ctx: RequestContext) {
    this.admit(ctx)
    const { status, body } = await this.link.scrip.send({ method: 'GET', path: `/v1/sold-beyond-limit?status=OPEN&limit=${PAGE}` }, STAFF_WAIT_MILLIS)
    if (status !== 200) throw new InternalServerError('Could not load the list from Scrip: {why}', { why: body.message ?? `HTTP ${status}` })
    const sales = body.data as Sale[]
    const ids = await this.idsOf(ctx, sales.map((sale) => sale.order_source_id))
    const items = sales.map((sale) => (
      { ...sale, orderId: ids.get(sale.order_source_id), orderCode: sale.order_source_id, amount: this.baskets.toShop(sale.amount, sale.currency) }
    ))
    return { items, totalItems: body.total }
  }

  @Query()
  @Allow(manageScrip.Permission)
  scripBroughtAlong(@Ctx() ctx: RequestContext) {
    this.admit(ctx)
    return this.history.progress()
  }

  @Mutation()
  @Allow(manageScrip.Permission)
  async retryScripOrder(@Ctx() ctx: RequestContext, @Args() { orderCode }: { orderCode: string }) {
    this.admit(ctx)
    if (!(await this.store.get(orderCode))) throw new UserInputError('The outbox has no order {orderCode}.', { orderCode })
    await this.follower.outbox.retry(orderCode)
    return true
  }

  @Mutation()
  @Allow(manageScrip.Permission)
  bringAlongToScrip(@Ctx() ctx: RequestContext) {
    this.admit(ctx)
    return this.history.start()
  }

  /** The lists cover all channels, so they require the permission in the default channel. */
  private admit(ctx: RequestContext): void {
    if (ctx.channel.code !== DEFAULT_CHANNEL_CODE) throw new ForbiddenError()
    if (this.link.off) throw new UserInputError('The plugin is disabled. {why}', { why: this.link.off })
  }

  private async idsOf(ctx: RequestContext, codes: string[]) {
    const orders = await this.connection.getRepository(ctx, Order).find({ select: { id: true, code: true }, where: { code: In(codes) } })
    return new Map(orders.map((order) => [order.code, order.id]))
  }
}
